tests:
  - name: it served clients only before, and the host serves them on another port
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
        - { kind: bus, server_bytes: 9, replies: 9, handshake: answered, first_frame: 1, last_frame: 90, server: "h:2" }
        - { kind: resp, server_bytes: 0, replies: 9, handshake: answered, first_frame: 1, last_frame: 90,
            server: "h:3" }
        - { kind: resp, server_bytes: 9, replies: 9, handshake: answered, first_frame: 1, last_frame: 90,
            server: "h:4" }
    expect: [{ other: "h:4", what: no_listener }]
  - name: an old connection is still served
    given:
      connect_failure: [{ client: c, server: "h:1", outcome: refused, count: 9, bus: 0, last_frame: 50, seconds: 1.0 }]
      flow: [{ server: "h:1", replies: 9, first_frame: 1, last_frame: 90 }]
    expect: [{ what: rejected }]
