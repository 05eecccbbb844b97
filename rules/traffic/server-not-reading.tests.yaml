tests:
  - name: a node that is stalled
    given:
      flow: [{ kind: resp, server: "10.0.0.1:7001", server_zero_windows: 3, was_reset: 0, first_frame: 5, stream: 2 }]
    expect: [{ server: "10.0.0.1:7001", count: 3, connections: 1 }]
  - name: none, a brief one, a reset, a replica's link
    given:
      flow:
        - { kind: resp, server: "10.0.0.1:7001", server_zero_windows: 4, server_zero_window_s: 0.003, was_reset: 0 }
        - { kind: resp, server: "10.0.0.1:7001", server_zero_windows: 0, was_reset: 0, first_frame: 5, stream: 2 }
        - { kind: resp, server: "10.0.0.1:7001", server_zero_windows: 1, was_reset: 1, first_frame: 5, stream: 3 }
        - { kind: replication, server: "10.0.0.1:7001", server_zero_windows: 1, was_reset: 0, first_frame: 5,
            stream: 4 }
    expect: []
