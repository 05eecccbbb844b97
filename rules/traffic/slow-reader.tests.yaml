tests:
  - name: one large reply, a replica that pauses twice, and another protocol on another port
    given:
      flow:
        - { kind: resp, server: "h:1", client_zero_windows: 1, was_reset: 0, replies: 90, unanswered: 0 }
        - { kind: replication, server: "h:1", client_zero_windows: 2, was_reset: 0 }
        - { kind: unknown, server: "h:2", client_zero_windows: 9, was_reset: 0 }
    expect: []
