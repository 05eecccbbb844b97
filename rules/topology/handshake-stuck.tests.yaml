tests:
  - name: somebody met a closed port
    given:
      node_view:
        - { subject: "h:9999", health: handshake, observers: 1 }
        - { subject: "h:9999", health: handshake, observers: 2 }
        - { subject: "h:9001", health: ok, observers: 5 }
    expect: [{ address: "h:9999", observers: 3 }]
  - name: one handshake goes to the default bus port of a node that has another
    given:
      node: [{ node: "h:1", bus_port: 2 }, { node: "h:3", bus_port: 10003 }]
      node_view:
        - { subject: "h:1", health: handshake, observers: 1, handshake_port: 10001 }
        - { subject: "h:3", health: handshake, observers: 1, handshake_port: 10003 }
    expect: [{ case: wrong_port, address: "h:1", tried: 10001, announced: 2 }, { address: "h:3", case: null }]
  - name: all handshakes are complete
    given:
      node_view: [{ subject: "h:9001", health: ok, observers: 5 }]
    expect: []
  - name: in a capture, an unused port
    given:
      traffic_command: [{ client: h9, node: "h1:7001", command: CLUSTER MEET, first_frame: 5 }]
      bus_node: [{ node: "h1:7001", host: h1 }, { node: "h2:7001", host: h2 }]
      connect_failure: [{ client: h1, server: "h7:17001", outcome: refused, bus: 0, count: 10, first_frame: 6 }]
      traffic_peer: [{ client: h9, node: "h1:7001" }]
    expect: [{ case: meet, client: h9, node: "h1:7001", server: "h7:17001", outcome: refused, count: 10 }]
  - name: in a capture, a member, before, few, by another host, no MEET
    given:
      traffic_command:
        - { client: h9, node: "h1:7001", command: CLUSTER MEET, first_frame: 5 }
        - { client: h9, node: "h3:7001", command: CLUSTER NODES, first_frame: 5 }
      bus_node: [{ node: "h1:7001", host: h1 }, { node: "h3:7001", host: h3 }]
      connect_failure:
        - { client: h1, server: "h7:17001", outcome: refused, bus: 1, count: 10, first_frame: 6 }
        - { client: h1, server: "h7:17002", outcome: refused, bus: 0, count: 10, first_frame: 4 }
        - { client: h1, server: "h7:17003", outcome: refused, bus: 0, count: 4, first_frame: 6 }
        - { client: h2, server: "h7:17004", outcome: refused, bus: 0, count: 10, first_frame: 6 }
        - { client: h3, server: "h7:17005", outcome: refused, bus: 0, count: 10, first_frame: 6 }
    expect: []
  - name: in a capture, a client on the same host looks for a member that is down
    given:
      traffic_command: [{ client: h9, node: "h1:7001", command: CLUSTER MEET, first_frame: 5 }]
      bus_node: [{ node: "h1:7001", host: h1 }, { node: "h1:7002", host: h1 }]
      connect_failure: [{ client: h1, server: "h1:7002", outcome: refused, bus: 0, count: 10, first_frame: 6 }]
    expect: []
  - name: in a capture, a client on the same host looks for a server that it spoke to before
    given:
      traffic_command: [{ client: h9, node: "h1:7001", command: CLUSTER MEET, first_frame: 5 }]
      bus_node: [{ node: "h1:7001", host: h1 }]
      traffic_peer: [{ client: h1, node: "h1:7009" }, { client: h9, node: "h1:7001" }]
      connect_failure: [{ client: h1, server: "h1:7009", outcome: refused, bus: 0, count: 10, first_frame: 6 }]
    expect: []
