tests:
  - name: a node that is down
    given:
      connect_failure:
        - { client: h9, server: "h1:7001", outcome: refused, count: 2, bus: 0, first_frame: 5, stream: 0 }
        - { client: h8, server: "h1:7001", outcome: refused, count: 1, bus: 0, first_frame: 4, stream: 1 }
    expect: [{ server: "h1:7001", clients: 2, count: 3, first_frame: 4, what: no_listener }]
  - name: a restart, a bus port, no answer
    given:
      connect_failure:
        - { client: h9, server: "h1:7001", outcome: refused, count: 2, bus: 0, first_frame: 5, stream: 0 }
        - { client: h9, server: "h2:17001", outcome: refused, count: 9, bus: 1, first_frame: 5, stream: 0 }
        - { client: h9, server: "h3:7001", outcome: unanswered, count: 9, bus: 0, first_frame: 5, stream: 0 }
    expect: []
  - name: it served clients only before
    given:
      connect_failure: [{ client: c, server: "h:1", outcome: refused, count: 9, bus: 0, last_frame: 50, seconds: 1.0 }]
      flow:
        - { kind: resp, server_bytes: 9, replies: 9, handshake: answered, first_frame: 1, last_frame: 20,
            server: "h:1" }
        - { kind: resp, server_bytes: 9, replies: 0, handshake: answered, first_frame: 1, last_frame: 90,
            server: "h:1" }
        - { kind: resp, server_bytes: 9, replies: 9, handshake: missed, first_frame: 60, last_frame: 90, server: "h:1" }
        - { kind: resp, server_bytes: 9, replies: 9, handshake: answered, first_frame: 60, last_frame: 90,
            server: "g:1" }
    expect: [{ what: no_listener }]
  - name: an old connection is still served
    given:
      connect_failure: [{ client: c, server: "h:1", outcome: refused, count: 9, bus: 0, last_frame: 50, seconds: 1.0 }]
      flow: [{ server: "h:1", replies: 9, first_frame: 1, last_frame: 90 }]
    expect: [{ what: rejected }]
  - name: localhost has two addresses, and the server listens on the second
    given:
      connect_failure: [{ server: "[::1]:6379", outcome: refused, count: 9, bus: 0, last_frame: 50, seconds: 9.0 }]
      flow: [{ server: "127.0.0.1:6379", handshake: answered, first_frame: 52 }]
    expect: []
