tests:
  - name: one node with all slots
    given:
      node:
        - { node: "h:1", host: h, known_nodes: 1, slots_owned: 16384 }
        - { node: "h:2", host: h, known_nodes: 1, slots_owned: 16384 }
      client_route: [{ node: "h:1", endpoint: "", port: 1 }]
    expect: [{ node: "h:1" }]
  - name: it announces an address
    given:
      node: [{ node: "h:1", host: h, known_nodes: 1, slots_owned: 16384 }]
      client_route: [{ node: "h:1", endpoint: h, port: 1 }]
    expect: []
  - name: it has just been met, and learns its address with the next message
    given:
      node: [{ node: "h:1", host: h, known_nodes: 2, slots_owned: 16384 }]
      client_route: [{ node: "h:1", endpoint: "", port: 1 }]
    expect: []
  - name: it waits for a cluster to be formed
    given:
      node: [{ node: "h:1", host: h, known_nodes: 1, slots_owned: 0 }]
      client_route: [{ node: "h:1", endpoint: "", port: 1 }]
    expect: []
