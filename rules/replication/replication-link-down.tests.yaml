tests:
  - name: neither runs yet
    given:
      node: [{ node: "h:9004", origin: predicted }, { node: "h:9005", origin: observed }]
      broken_connection:
        - { origin: "h:9004", target: "h:9001", purpose: replication, layer: tls, result: tls, text: x }
        - { origin: "h:9005", target: "h:9001", purpose: replication, layer: tls, result: tls, text: x }
      probe: [{ kind: replication-start, origin: "h:9004", node: "h:9001", detail: x, obstacle: no_tls_port }]
    expect:
      - { replica: "h:9004", case: predicted, obstacle: no_tls_port }
      - { replica: "h:9005", case: null, obstacle: x }
  - name: a link has long been down unless the replica is new or the master has just restarted
    given:
      broken_connection:
        - { origin: "r:1", target: "m:1", purpose: replication, layer: data, result: down, since_seconds: 60 }
        - { origin: "r:2", target: "m:1", purpose: replication, layer: data, result: down, since_seconds: 59 }
        - { origin: "r:3", target: "m:1", purpose: replication, layer: data, result: down, since_seconds: 60 }
        - { origin: "r:4", target: "m:2", purpose: replication, layer: data, result: down, since_seconds: 60 }
      replica_link:
        - { node: "r:1", never_connected: 0 }
        - { node: "r:2", never_connected: 0 }
        - { node: "r:3", never_connected: 1 }
        - { node: "r:4", never_connected: 0 }
      node: [{ node: "m:1", uptime_seconds: 900 }, { node: "m:2", uptime_seconds: 1 }]
    expect:
      - { replica: "r:1", lasting: 1 }
      - { replica: "r:2", lasting: 0 }
      - { replica: "r:3", lasting: 0 }
      - { replica: "r:4", lasting: 0 }
  - name: for a minute already
    given:
      broken_connection:
        - { origin: "h:9004", target: "h:9001", purpose: replication, layer: data, result: down, since_seconds: 42 }
    expect: [{ replica: "h:9004", master: "h:9001" }]
  - name: no answer to its packets
    given:
      broken_connection:
        - { origin: "h:9004", target: "h:9001", purpose: replication, layer: packets, result: timed_out,
            since_seconds: 42 }
    expect: [{ replica: "h:9004", master: "h:9001" }]
  - name: a failed authentication has its own rules
    given:
      broken_connection:
        - { origin: "h:9004", target: "h:9001", purpose: replication, layer: login, result: wrong_password,
            since_seconds: 42 }
    expect: []
  - name: it broke a moment ago and is being made again
    given:
      broken_connection:
        - { origin: "h:9004", target: "h:9001", purpose: replication, layer: data, result: down, since_seconds: 2 }
    expect: []
  - name: it broke a moment ago, for a reason that lasts
    given:
      broken_connection:
        - { origin: "h:9004", target: "h:9001", purpose: replication, layer: data, result: refused_step,
            since_seconds: 1 }
    expect: [{ replica: "h:9004", how: refused_step }]
  - name: a log with an error that leaves a few causes
    given:
      server_log: [{ node: a, file: a.log }]
      broken_connection:
        - { origin: a, target: m, purpose: replication, layer: data, result: down, source: a.log, count: 5,
            text: "Failed to read response from the server: Success" }
        - { origin: b, target: m, purpose: replication, layer: data, result: down, source: INFO, text: x }
    expect: [{ replica: a, case: logged, candidates: closed }, { replica: b, case: null, candidates: unknown }]
  - name: a restarted replica is still loading its data
    given:
      broken_connection:
        - { origin: "h:2", target: "h:1", purpose: replication, layer: protocol, result: down }
      server_status: [{ node: "h:2", loading: 1 }]
    expect: []
