tests:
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
