tests:
  - name: four reads
    given:
      redirect: [{ client: h9, node: "h2:7001", kind: moved, count: 4, first_frame: 5 }]
      bus_node: [{ node: "h2:7001", role: replica }]
      traffic_command:
        - { client: h8, node: "h2:7001", command: READONLY, calls: 1 }
        - { client: h9, node: "h3:7001", command: READONLY, calls: 1 }
        - { client: h9, node: "h2:7001", command: GET, calls: 4 }
      flow:
        - { client_host: h9, server: "h2:7001", handshake: answered, holes: 0 }
        - { client_host: h9, server: "h3:7001", handshake: missed, holes: 2 }
        - { client_host: h8, server: "h2:7001", handshake: missed, holes: 2 }
    expect: [{ client: h9, node: "h2:7001", count: 4 }]
  - name: READONLY, a master, a single one, connections that began before, a hole, ASK
    given:
      redirect:
        - { client: h9, node: "h2:7001", kind: moved, count: 4, first_frame: 5 }
        - { client: h8, node: "h3:7001", kind: moved, count: 4, first_frame: 5 }
        - { client: h7, node: "h2:7001", kind: moved, count: 1, first_frame: 5 }
        - { client: h6, node: "h2:7001", kind: moved, count: 4, first_frame: 5 }
        - { client: h5, node: "h2:7001", kind: moved, count: 4, first_frame: 5 }
        - { client: h4, node: "h2:7001", kind: ask, count: 4, first_frame: 5 }
      bus_node: [{ node: "h2:7001", role: replica }, { node: "h3:7001", role: master }]
      traffic_command: [{ client: h9, node: "h2:7001", command: READONLY, calls: 1 }]
      flow:
        - { client_host: h6, server: "h2:7001", handshake: missed, holes: 0 }
        - { client_host: h5, server: "h2:7001", handshake: answered, holes: 1 }
    expect: []
  - name: it writes to the master, and another client writes to the replica
    given:
      redirect: [{ node: "h:2", client: c, kind: moved, count: 4 }]
      bus_node: [{ node: "h:2", role: replica }]
      traffic_command:
        - { node: "h:1", command: SET, writes: 1, client: c }
        - { node: "h:2", command: SET, writes: 1, client: d }
    expect: [{ node: "h:2", client: c }]
  - name: its only connection to the replica sent READONLY
    given:
      redirect: [{ node: "h:2", client: c, kind: moved, count: 4 }]
      bus_node: [{ node: "h:2", role: replica }]
      traffic_command: [{ node: "h:2", client: c, command: READONLY, calls: 1 }]
      flow:
        - { client_host: c, handshake: answered, server: "h:1" }
        - { client_host: c, handshake: answered, server: "h:2" }
    expect: []
