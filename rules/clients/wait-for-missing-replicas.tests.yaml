tests:
  - name: WAIT 2 0 with one replica
    given:
      client:
        - { node: "h:1", command: wait, flags: b, idle_seconds: 5, kind: normal }
        - { node: "h:1", command: wait, flags: b, idle_seconds: 9, client_id: 7, kind: normal }
      replication: [{ node: "h:1", replicas: 1 }]
    expect: [{ node: "h:1", clients: 2, seconds: 9, replicas: 1, client_id: 7 }]
  - name: a moment, and another blocking command
    given:
      client:
        - { node: "h:1", command: wait, flags: b, idle_seconds: 0, kind: normal }
        - { node: "h:1", command: blpop, flags: b, idle_seconds: 90, kind: normal }
    expect: []
  - name: WAIT 2 500 with one replica
    given: { traffic_command: [{ client: c, node: "h:1", command: WAIT, timed: 5, p50_us: 510000, first_frame: 1 }] }
    expect: [{ case: capture, ms: 510 }]
  - name: the replicas answer
    given: { traffic_command: [{ client: c, node: "h:1", command: WAIT, timed: 5, p50_us: 900 }] }
    expect: []
  - name: one client hangs in WAIT, another has been idle since its WAIT returned
    given:
      client:
        - { node: "h:2", command: wait, flags: b, idle_seconds: 9 }
        - { node: "h:2", command: wait, flags: "N", idle_seconds: 90 }
      replication: [{ node: "h:1", replicas: 2 }, { node: "h:2", replicas: 0 }]
    expect: [{ clients: 1, replicas: 0 }]
  - name: WAIT with a short timeout after the only replica has failed
    given:
      client: [{ node: "h:1", command: wait, flags: b, idle_seconds: 0 }]
      replication: [{ node: "h:1", replicas: 0 }]
    expect: [{ clients: 1, replicas: 0 }]
