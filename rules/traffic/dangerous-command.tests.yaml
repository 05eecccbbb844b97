tests:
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
