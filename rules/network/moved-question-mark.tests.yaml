tests:
  - name: one of three has no name, and clients get addresses
    given:
      config:
        - { node: "h:1", name: cluster-announce-hostname, value: a, origin: live }
        - { node: "h:2", name: cluster-announce-hostname, value: b, origin: live }
        - { node: "h:3", name: cluster-announce-hostname, value: "", origin: live }
        - { node: "h:1", name: cluster-preferred-endpoint-type, value: ip, origin: live }
      node: [{ node: "h:1", known_nodes: 3 }, { node: "h:2", known_nodes: 3 }, { node: "h:3", known_nodes: 3 }]
    expect: []
  - name: no node has a name, one is not a member yet, and files say otherwise
    given:
      config:
        - { node: "h:1", name: cluster-preferred-endpoint-type, value: hostname, origin: live }
        - { node: "h:2", name: cluster-preferred-endpoint-type, value: hostname, origin: /redis.conf }
        - { node: "h:1", name: cluster-announce-hostname, value: "", origin: live }
        - { node: "h:2", name: cluster-announce-hostname, value: "", origin: live }
        - { node: "h:2", name: cluster-announce-hostname, value: "", origin: /redis.conf }
        - { node: "h:3", name: cluster-announce-hostname, value: "", origin: live }
        - { node: "h:4", name: cluster-announce-hostname, value: d, origin: live }
      node:
        - { node: "h:1", known_nodes: 3 }
        - { node: "h:2", known_nodes: 3 }
        - { node: "h:3", known_nodes: 1 }
        - { node: "h:4", known_nodes: 3 }
    expect: [{ node: "h:1", nameless: 1, other: "h:2" }]
  - name: one member has no name, and neither have a spare node and a file
    given:
      config:
        - { node: "h:1", name: cluster-announce-hostname, value: a, origin: live }
        - { node: "h:1", name: cluster-announce-hostname, value: "", origin: /redis.conf }
        - { node: "h:2", name: cluster-announce-hostname, value: b, origin: live }
        - { node: "h:3", name: cluster-announce-hostname, value: "", origin: live }
        - { node: "h:4", name: cluster-announce-hostname, value: "", origin: live }
        - { node: "h:3", name: cluster-preferred-endpoint-type, value: hostname, origin: live }
        - { node: "h:1", name: cluster-preferred-endpoint-type, value: hostname, origin: live }
        - { node: "h:1", name: cluster-preferred-endpoint-type, value: hostname, origin: /redis.conf }
      node:
        - { node: "h:1", known_nodes: 3 }
        - { node: "h:2", known_nodes: 3 }
        - { node: "h:3", known_nodes: 3 }
        - { node: "h:4", known_nodes: 1 }
    expect: [{ case: nameless_node, node: "h:3", nodes: 1 }]
