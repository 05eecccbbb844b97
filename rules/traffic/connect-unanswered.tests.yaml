tests:
  - name: "three addresses do not answer: a member, a host that the nodes try, too, and a removed node"
    given:
      connect_failure:
        - { client: c, outcome: unanswered, syns: 6, bus: 0, first_frame: 5, server: "a:1", server_host: a }
        - { client: c, outcome: unanswered, syns: 6, bus: 0, first_frame: 5, server: "d:1", server_host: d }
        - { client: c, outcome: unanswered, syns: 6, bus: 0, first_frame: 5, server: "e:1", server_host: e }
        - { client: b, outcome: unanswered, syns: 6, bus: 1, first_frame: 5, server: "d:10001", server_host: d }
      bus_node: [{ node: "a:1", host: a }, { node: "b:1", host: b }]
      flow:
        - { client_host: c, server: "b:1", handshake: answered, one_sided: 0, first_frame: 9 }
        - { client_host: c, server: "a:1", handshake: missed, server_bytes: 0 }
    expect:
      - { server: "a:1", others: unreached }
      - { server: "d:1", others: unreached }
      - { server: "e:1", others: no_member }
  - name: the same client was served on a connection that is older than the capture
    given:
      connect_failure:
        - { client: c, outcome: unanswered, syns: 6, bus: 0, first_frame: 5, last_frame: 6, server: "a:1" }
      flow: [{ client_host: c, server: "a:1", server_bytes: 9, one_sided: 0, replies: 1, unanswered: 0,
               last_frame: 9 }]
    expect: [{ others: answered }]
