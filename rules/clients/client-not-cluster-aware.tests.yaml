tests:
  - name: clients read from a quiet replica without READONLY, beside a busy master
    given:
      error_stat: [{ node: "h:4", error: MOVED, count: 900 }]
      activity: [{ node: "h:1", commands: 900000 }, { node: "h:4", commands: 90 }]
      node: [{ node: "h:1", role: master }, { node: "h:4", role: replica }]
      rate:
        - { node: "h:4", name: errorstat_MOVED, difference: 80, per_second: 40 }
        - { node: "h:4", name: total_commands_processed, difference: 9 }
        - { node: "h:1", name: total_commands_processed, difference: 900 }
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
