tests:
  - name: a name was given
    given:
      node: [{ node: "h:9001", known_nodes: 1 }]
      command_stat: [{ node: "h:9001", command: cluster|meet, calls: 1, failed: 1 }]
    expect: [{ node: "h:9001", failed: 1 }]
  - name: it has joined since, or nothing failed
    given:
      node: [{ node: "h:9001", known_nodes: 6 }, { node: "h:9002", known_nodes: 1 }]
      command_stat:
        - { node: "h:9001", command: cluster|meet, calls: 2, failed: 1 }
        - { node: "h:9002", command: cluster|meet, calls: 1, failed: 0 }
    expect: []
