tests:
  - name: one without a name
    given:
      config:
        - { node: "h:9001", name: cluster-announce-hostname, value: a.example, origin: live }
        - { node: "h:9002", name: cluster-announce-hostname, value: "", origin: live }
      node: [{ node: "h:9001", known_nodes: 2 }, { node: "h:9002", known_nodes: 2 }]
    expect: [{ node: "h:9002", named: 1, example: a.example }]
  - name: no names at all
    given:
      config:
        - { node: "h:9001", name: cluster-announce-hostname, value: "", origin: live }
        - { node: "h:9002", name: cluster-announce-hostname, value: "", origin: live }
      node: [{ node: "h:9001", known_nodes: 2 }, { node: "h:9002", known_nodes: 2 }]
    expect: []
  - name: a name that is only in a file
    given:
      config:
        - { node: "h:1", name: cluster-announce-hostname, value: a.example, origin: /redis.conf }
        - { node: "h:1", name: cluster-announce-hostname, value: "", origin: live }
      node: [{ node: "h:1", known_nodes: 2 }]
    expect: []
  - name: a name was set at runtime, and a spare node has not joined yet
    given:
      config:
        - { node: "h:1", name: cluster-announce-hostname, value: "", origin: /redis.conf }
        - { node: "h:1", name: cluster-announce-hostname, value: a.example, origin: live }
        - { node: "h:2", name: cluster-announce-hostname, value: "", origin: live }
      node: [{ node: "h:1", known_nodes: 6 }, { node: "h:2", known_nodes: 1 }]
    expect: []
