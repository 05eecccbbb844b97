tests:
  - name: a firewall that drops
    given:
      connect_failure:
        - { client: h9, server: "h1:7001", outcome: unanswered, count: 2, syns: 6, bus: 0, first_frame: 5, stream: 0 }
      flow: [{ client_host: h9, server: "h2:7001", handshake: answered, one_sided: 0 }]
    expect: [{ server: "h1:7001", client: h9, count: 2, others: unreached }]
  - name: others were served until it died
    given:
      connect_failure:
        - { client: h9, server: "h1:7001", outcome: unanswered, count: 2, syns: 6, bus: 0, first_frame: 5,
            last_frame: 50, stream: 0 }
      flow:
        - { client_host: h9, server: "h2:7001", handshake: answered, one_sided: 0 }
        - { client_host: h8, server: "h2:7001", handshake: answered, first_frame: 55, last_frame: 60, replies: 9,
            unanswered: 0 }
        - { client_host: h8, server: "h1:7001", handshake: answered, first_frame: 1, last_frame: 20, replies: 9,
            unanswered: 0 }
        - { client_host: h7, server: "h1:7001", handshake: answered, first_frame: 2, last_frame: 60, replies: 9,
            unanswered: 1 }
    expect: [{ others: answered }]
  - name: others connect later, or go on to be served
    given:
      connect_failure:
        - { client: h9, server: "h1:7001", outcome: unanswered, count: 2, syns: 6, bus: 0, first_frame: 5,
            last_frame: 50, stream: 0 }
        - { client: h9, server: "h3:7001", outcome: unanswered, count: 2, syns: 6, bus: 0, first_frame: 5,
            last_frame: 50, stream: 0 }
      flow:
        - { client_host: h9, server: "h2:7001", handshake: answered, one_sided: 0 }
        - { client_host: h8, server: "h1:7001", handshake: answered, first_frame: 6, last_frame: 20, unanswered: 0 }
        - { client_host: h8, server: "h3:7001", handshake: missed, first_frame: 1, last_frame: 60, replies: 9,
            unanswered: 0 }
    expect: [{ server: "h1:7001", others: dropped }, { server: "h3:7001", others: dropped }]
  - name: no proof that answers pass, a bus port, refused
    given:
      connect_failure:
        - { client: h9, server: "h1:7001", outcome: unanswered, count: 2, syns: 6, bus: 0, first_frame: 5, stream: 0 }
        - { client: h8, server: "h1:17001", outcome: unanswered, count: 2, syns: 6, bus: 1, first_frame: 5, stream: 0 }
        - { client: h8, server: "h1:7001", outcome: refused, count: 2, syns: 6, bus: 0, first_frame: 5, stream: 0 }
      flow:
        - { client_host: h9, server: "h2:7001", handshake: answered, one_sided: 1 }
        - { client_host: h9, server: "h2:7001", handshake: missed, one_sided: 0 }
        - { client_host: h8, server: "h2:7001", handshake: answered, one_sided: 0 }
    expect: []
  - name: the capture ends
    given:
      connect_failure:
        - { client: h9, server: "h1:7001", outcome: unanswered, count: 1, syns: 1, bus: 0, first_frame: 5, stream: 0 }
      flow: [{ client_host: h9, server: "h2:7001", handshake: answered, one_sided: 0 }]
    expect: []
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
