tests:
  - name: one request, one MOVED, and the client hangs up; another goes on, a third is still connected
    given:
      redirect:
        - { client: a, node: "h:1", kind: moved, count: 1 }
        - { client: b, node: "h:1", kind: moved, count: 1 }
        - { client: c, node: "h:1", kind: moved, count: 1 }
      traffic_command:
        - { client: a, node: "h:1", command: AUTH, calls: 1 }
        - { client: a, node: "h:1", command: GET, calls: 1 }
        - { client: b, node: "h:1", command: GET, calls: 1 }
        - { client: b, node: "h:2", command: GET, calls: 1 }
        - { client: c, node: "h:1", command: GET, calls: 1 }
      flow: [{ client_host: a, closed_by: client }, { client_host: c }]
    expect: [{ case: never_asks, client: a }]
  - name: a benchmark without cluster mode
    given:
      counter:
        - { node: "h:1", name: errorstat_MOVED, total: 60000, trend: growing, increase: 4000, per_second: 2000 }
        - { node: "h:1", name: total_commands_processed, total: 90000, trend: growing, increase: 2000 }
    expect: [{ node: "h:1", per_second: 2000, severity: null }]
  - name: pasted text has only the average
    given:
      counter:
        - { node: "h:1", name: errorstat_MOVED, total: 60000, trend: unmeasured, increase: 60000, per_second: 100 }
        - { node: "h:1", name: total_commands_processed, total: 90000, trend: unmeasured, increase: 90000 }
    expect: [{ node: "h:1", per_second: 100, period: average, severity: warning }]
  - name: after a failover long ago, a few redirects, another error
    given:
      counter:
        - { node: "h:1", name: errorstat_MOVED, total: 60000, trend: past, increase: 0, per_second: 0 }
        - { node: "h:2", name: errorstat_MOVED, total: 60000, trend: growing, increase: 6, per_second: 3 }
        - { node: "h:2", name: total_commands_processed, total: 900000, trend: growing, increase: 90000 }
        - { node: "h:3", name: errorstat_ASK, total: 60000, trend: growing, increase: 200, per_second: 100 }
    expect: []
  - name: sixty MOVED and no query
    given:
      redirect:
        - { client: 10.0.0.9, node: "h:1", kind: moved, slot: 5, target: "h:2", count: 12, first_frame: 5, stream: 0 }
        - { client: 10.0.0.9, node: "h:1", kind: moved, slot: 6, target: "h:2", count: 8, first_frame: 9, stream: 0 }
      traffic_peer: [{ client: 10.0.0.9, node: "h:1", map_reads: 0 }, { client: 10.0.0.8, node: "h:1", map_reads: 3 }]
      flow: [{ client_host: 10.0.0.9, holes: 0, one_sided: 0 }, { client_host: 10.0.0.8, holes: 3, one_sided: 1 }]
    expect: [{ case: never_asks, client: 10.0.0.9, count: 20, nodes: 1, first_frame: 5 }]
  - name: one that asked another node, few, ASK, and what can't be told
    given:
      redirect:
        - { client: 10.0.0.9, node: "h:1", kind: moved, slot: 5, target: "h:2", count: 50, first_frame: 5, stream: 0 }
        - { client: 10.0.0.8, node: "h:1", kind: moved, slot: 5, target: "h:2", count: 19, first_frame: 5, stream: 0 }
        - { client: 10.0.0.7, node: "h:1", kind: ask, slot: 5, target: "h:2", count: 50, first_frame: 5, stream: 0 }
        - { client: 10.0.0.6, node: "h:1", kind: moved, slot: 5, target: "h:2", count: 50, first_frame: 5, stream: 0 }
        - { client: 10.0.0.5, node: "h:1", kind: moved, slot: 5, target: "h:2", count: 50, first_frame: 5, stream: 0 }
      traffic_peer: [{ client: 10.0.0.9, node: "h:3", map_reads: 1 }]
      flow: [{ client_host: 10.0.0.6, holes: 1, one_sided: 0 }, { client_host: 10.0.0.5, holes: 0, one_sided: 1 }]
    expect: []
  - name: most requests are redirected
    given:
      redirect:
        - { client: 10.0.0.9, node: "h:1", kind: moved, slot: 5, target: "h:2", count: 10, first_frame: 5, stream: 0 }
        - { client: 10.0.0.9, node: "h:1", kind: moved, slot: 6, target: "h:2", count: 10, first_frame: 6, stream: 0 }
      traffic_peer: [{ client: 10.0.0.9, node: "h:1", commands: 199, map_reads: 3 }]
    expect: [{ case: capture, client: 10.0.0.9, node: "h:1", count: 20, percent: 10 }]
  - name: few, a small share, ASK, another node of the same client
    given:
      redirect:
        - { client: 10.0.0.9, node: "h:1", kind: moved, slot: 5, target: "h:2", count: 19, first_frame: 5, stream: 0 }
        - { client: 10.0.0.8, node: "h:1", kind: moved, slot: 5, target: "h:2", count: 20, first_frame: 5, stream: 0 }
        - { client: 10.0.0.7, node: "h:1", kind: ask, slot: 5, target: "h:2", count: 90, first_frame: 5, stream: 0 }
        - { client: 10.0.0.6, node: "h:1", kind: moved, slot: 5, target: "h:2", count: 90, first_frame: 5, stream: 0 }
      traffic_peer:
        - { client: 10.0.0.9, node: "h:1", commands: 19, map_reads: 1 }
        - { client: 10.0.0.8, node: "h:1", commands: 200, map_reads: 1 }
        - { client: 10.0.0.7, node: "h:1", commands: 90, map_reads: 1 }
        - { client: 10.0.0.6, node: "h:1", commands: 9000, map_reads: 1 }
        - { client: 10.0.0.6, node: "h:2", commands: 90, map_reads: 1 }
        - { client: 10.0.0.5, node: "h:1", commands: 90, map_reads: 1 }
    expect: []
  - name: clients read from a quiet replica without READONLY, beside a busy master
    given:
      counter:
        - { node: "h:4", name: errorstat_MOVED, total: 900, trend: growing, increase: 80, per_second: 40 }
        - { node: "h:4", name: total_commands_processed, total: 90, trend: growing, increase: 9 }
        - { node: "h:1", name: total_commands_processed, total: 900000, trend: growing, increase: 9000 }
      node: [{ node: "h:1", role: master }, { node: "h:4", role: replica }]
    expect: [{ node: "h:4", how: replica }]
  - name: truncated pipelines hide most requests of one client
    given:
      redirect:
        - { client: a, node: "h:1", kind: moved, count: 24 }
        - { client: b, node: "h:1", kind: moved, count: 24 }
      traffic_peer:
        - { client: a, node: "h:1", commands: 50, map_reads: 1 }
        - { client: b, node: "h:1", commands: 50, map_reads: 1 }
      flow:
        - { client_host: a, server: "h:1", hole_bytes: 6000, desyncs: 9 }
        - { client_host: b, server: "h:2", hole_bytes: 6000, desyncs: 9 }
        - { client_host: b, server: "h:1", hole_bytes: 6000, desyncs: 0 }
    expect: [{ case: capture, client: b }]
  - name: one misconfigured client beside much healthy traffic
    given:
      counter:
        - { node: "h:1", name: errorstat_MOVED, total: 900, trend: growing, increase: 90, per_second: 45 }
        - { node: "h:1", name: total_commands_processed, total: 90000, trend: growing, increase: 7000 }
    expect: [{ node: "h:1", per_second: 45, severity: warning }]
  - name: the target of a half-open slot sends clients back, while an unrelated node has a real problem
    given:
      counter:
        - { node: "h:2", name: errorstat_MOVED, total: 900, trend: growing, increase: 80, per_second: 40 }
        - { node: "h:3", name: errorstat_MOVED, total: 900, trend: growing, increase: 80, per_second: 40 }
      open_slot: [{ node: "h:1", slot: 3300, direction: migrating, peer: "h:2", partner_open: 0 }]
    expect: [{ node: "h:3" }]
