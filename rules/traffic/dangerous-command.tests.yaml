tests:
  - name: KEYS from an application
    given:
      traffic_command:
        - { client: 10.0.0.9, node: "h:1", command: KEYS, dangerous: 1, calls: 2, first_frame: 5, stream: 0 }
    expect: [{ client: 10.0.0.9, node: "h:1", command: KEYS, calls: 2 }]
  - name: SCAN
    given:
      traffic_command:
        - { client: 10.0.0.9, node: "h:1", command: SCAN, dangerous: 0, calls: 2, first_frame: 5, stream: 0 }
    expect: []
  - name: answered at once, slowly, not at all, and with a lasting effect
    given:
      traffic_command:
        - { command: DEBUG, dangerous: 1, calls: 1, replies: 1, max_us: 80.0 }
        - { command: KEYS, dangerous: 1, calls: 1, replies: 1, max_us: 80000.0 }
        - { command: SAVE, dangerous: 1, calls: 2, replies: 1, max_us: 80.0 }
        - { command: MONITOR, dangerous: 1, calls: 1, replies: 1, max_us: 80.0 }
    expect: [{ command: DEBUG, case: quick }, { case: null }, { case: null }, { case: null }]
  - name: a Sentinel reconfigures replicas, and a person on its host sends KEYS and REPLICAOF elsewhere
    given:
      traffic_command:
        - { client: s, node: "h:1", command: KEYS, dangerous: 1 }
        - { client: s, node: "h:1", command: REPLICAOF, dangerous: 1 }
        - { client: s, node: "h:2", command: REPLICAOF, dangerous: 1 }
      traffic_action:
        - { client: s, node: "h:1", command: REPLICAOF, by_sentinel: 1 }
        - { client: t, node: "h:2", command: REPLICAOF, by_sentinel: 1 }
    expect: [{ node: "h:1", command: KEYS }, { node: "h:2", command: REPLICAOF }]
