tests:
  - name: a subscriber that sleeps
    given:
      flow:
        - { kind: resp, client_host: 10.0.0.9, server: "h:1", client_zero_windows: 3, server_bytes: 100000,
            was_reset: 0, first_frame: 5, stream: 2 }
        - { kind: replication, client_host: 10.0.0.8, server: "h:1", client_zero_windows: 6, server_bytes: 100000,
            was_reset: 0, first_frame: 5, stream: 3 }
    expect: [{ client: 10.0.0.9, server: "h:1", count: 3 }, { client: 10.0.0.8 }]
  - name: the server has reset the connection
    given:
      flow:
        - { kind: resp, client_host: 10.0.0.9, server: "h:1", client_zero_windows: 2, server_bytes: 100000,
            was_reset: 1, first_frame: 5, stream: 2 }
    expect: [{ client: 10.0.0.9, count: 2 }]
  - name: a reset, none, the bus
    given:
      flow:
        - { kind: resp, client_host: 10.0.0.9, server: "h:1", client_zero_windows: 1, server_bytes: 100000,
            was_reset: 1, first_frame: 5, stream: 2 }
        - { kind: resp, client_host: 10.0.0.8, server: "h:1", client_zero_windows: 0, server_bytes: 100000,
            was_reset: 0, first_frame: 5, stream: 3 }
        - { kind: bus, client_host: 10.0.0.7, server: "10.0.0.1:17001", client_zero_windows: 1, server_bytes: 100000,
            was_reset: 0, first_frame: 5, stream: 4 }
    expect: []
  - name: one large reply, a replica that pauses twice, and another protocol on another port
    given:
      flow:
        - { kind: resp, server: "h:1", client_zero_windows: 1, was_reset: 0, replies: 90, unanswered: 0,
            unasked: 0, unanswered_probes: 0 }
        - { kind: replication, server: "h:1", client_zero_windows: 2, was_reset: 0 }
        - { kind: unknown, server: "h:2", client_zero_windows: 9, was_reset: 0 }
    expect: []
