tests:
  - name: it was up before it was killed, and no later handshake succeeds
    given:
      connect_failure:
        - { client: a, server: "b:17001", node: "b:7001", outcome: refused, bus: 1, count: 90, first_frame: 5 }
      flow:
        - { server: "b:17001", handshake: answered, first_frame: 1 }
        - { server: "b:17001", handshake: refused, first_frame: 95 }
    expect: [{ node: "b:7001" }]
