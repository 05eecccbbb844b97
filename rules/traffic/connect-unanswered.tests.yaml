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
  - name: the same client was served on a connection that is older than the capture
    given:
      connect_failure:
        - { client: c, outcome: unanswered, syns: 6, bus: 0, first_frame: 5, last_frame: 6, server: "a:1" }
      flow: [{ client_host: c, server: "a:1", server_bytes: 9, one_sided: 0, replies: 1, unanswered: 0,
               last_frame: 9 }]
    expect: [{ others: answered }]
  - name: a blocked server, a request that was never acknowledged, and a stall at another time
    given:
      connect_failure:
        - { client: c, server: "a:1", outcome: unanswered, syns: 6, bus: 0, first_frame: 5, last_frame: 8 }
        - { client: c, server: "b:1", outcome: unanswered, syns: 6, bus: 0, first_frame: 5, last_frame: 8 }
        - { client: c, server: "d:1", outcome: unanswered, syns: 6, bus: 0, first_frame: 1, last_frame: 30 }
      slow_request:
        - { node: "a:1", command: EVAL, ms: 2000, request_frame: 4, reply_frame: 9, stream: 1 }
        - { node: "b:1", command: GET, ms: 2000, request_frame: 4, reply_frame: 9, stream: 2 }
        - { node: "d:1", command: EVAL, ms: 2000, request_frame: 4, reply_frame: 9, stream: 3 }
      flow:
        - { stream: 1, client_host: c, handshake: answered, one_sided: 0, client_unheard_s: 0 }
        - { stream: 2, client_unheard_s: 1.6 }
        - { stream: 3, client_host: e, server: "d:1", client_unheard_s: 0, replies: 9, unanswered: 0, last_frame: 40 }
    expect: [{ server: "a:1", case: stalled }, { server: "b:1", case: null }, { case: null, others: served }]
  - name: one server loses only SYNs, and another loses all kinds of packets
    parameters: { minimum: 1 }
    given:
      flow: [{ server: "a:1", handshake_ms: 1020 }, { server: "a:1", replies: 99, retransmissions: 0 },
        { server: "b:1", handshake_ms: 1020 }, { server: "b:1", replies: 99, retransmissions: 7 }]
    expect: [{ server: "a:1", case: late, count: 1 }]
