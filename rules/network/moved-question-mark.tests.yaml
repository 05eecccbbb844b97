tests:
  - name: names are wanted, one node has none
    given:
      config:
        - { node: "h:9001", name: cluster-preferred-endpoint-type, value: hostname, origin: live }
        - { node: "h:9001", name: cluster-announce-hostname, value: a.example, origin: live }
        - { node: "h:9002", name: cluster-announce-hostname, value: "", origin: live }
      node: [{ node: "h:9001", known_nodes: 2 }, { node: "h:9002", known_nodes: 2, slots_owned: 9 }]
    expect: [{ case: nameless_node, node: "h:9002", severity: critical }]
  - name: all have names
    given:
      config:
        - { node: "h:9001", name: cluster-preferred-endpoint-type, value: hostname, origin: live }
        - { node: "h:9001", name: cluster-announce-hostname, value: a.example, origin: live }
        - { node: "h:9002", name: cluster-announce-hostname, value: b.example, origin: live }
      node: [{ node: "h:9001", known_nodes: 2 }, { node: "h:9002", known_nodes: 2 }]
    expect: []
  - name: clients get addresses, so names do not matter
    given:
      config:
        - { node: "h:9001", name: cluster-preferred-endpoint-type, value: ip, origin: live }
        - { node: "h:9002", name: cluster-announce-hostname, value: "", origin: live }
      node: [{ node: "h:9001", known_nodes: 2 }, { node: "h:9002", known_nodes: 2 }]
    expect: []
  - name: one of three has no name
    given:
      config:
        - { node: "h:1", name: cluster-announce-hostname, value: a, origin: live }
        - { node: "h:2", name: cluster-announce-hostname, value: b, origin: live }
        - { node: "h:3", name: cluster-announce-hostname, value: "", origin: live }
        - { node: "h:1", name: cluster-preferred-endpoint-type, value: hostname, origin: live }
      node: [{ node: "h:1", known_nodes: 3 }, { node: "h:2", known_nodes: 3 }, { node: "h:3", known_nodes: 3 }]
    expect: [{ case: nameless_node, node: "h:3", nodes: 1, other: "h:1", example: a, severity: null }]
  - name: in a capture, a redirection and a slot map without a name, and others with one
    given:
      redirect:
        - { client: c, node: "h:1", target: "?:2", target_port: 2, count: 1, first_frame: 5 }
        - { client: c, node: "h:3", target: "b.example:2", target_port: 2, count: 1, first_frame: 6 }
      traffic_slot_map:
        - { client: c, node: "h:2", target_host: "?", target_port: 1, count: 1, first_frame: 7 }
        - { client: c, node: "h:3", target_host: b.example, target_port: 2, count: 1, first_frame: 8 }
    expect: [{ case: capture, node: "h:1", port: 2 }, { case: capture, node: "h:2", port: 1 }]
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
        - { node: "h:4", known_nodes: 1 }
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
