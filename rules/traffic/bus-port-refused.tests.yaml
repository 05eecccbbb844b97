tests:
  - name: a node that was killed
    given:
      connect_failure:
        - { client: 10.0.0.1, server: "10.0.0.2:17001", node: "10.0.0.2:7001", outcome: refused, bus: 1, count: 12,
            per_second: 10.0, first_frame: 5 }
        - { client: 10.0.0.3, server: "10.0.0.2:17001", node: "10.0.0.2:7001", outcome: refused, bus: 1, count: 8,
            per_second: 9.5, first_frame: 4 }
    expect: [{ node: "10.0.0.2:7001", hosts: 2, count: 20, per_second: 19, first_frame: 4 }]
  - name: it is back
    given:
      connect_failure:
        - { client: 10.0.0.1, server: "10.0.0.2:17001", node: "10.0.0.2:7001", outcome: refused, bus: 1, count: 90,
            first_frame: 5 }
      flow: [{ server: "10.0.0.2:17001", handshake: answered, first_frame: 95 }]
    expect: []
  - name: a restart, a client port, no answer
    given:
      connect_failure:
        - { client: 10.0.0.1, server: "10.0.0.2:17001", node: "10.0.0.2:7001", outcome: refused, bus: 1, count: 19,
            first_frame: 5 }
        - { client: 10.0.0.1, server: "10.0.0.2:7001", outcome: refused, bus: 0, count: 30, first_frame: 5 }
        - { client: 10.0.0.1, server: "10.0.0.3:17001", node: "10.0.0.3:7001", outcome: unanswered, bus: 1, count: 30,
            first_frame: 5 }
    expect: []
  - name: it was up before it was killed, and no later handshake succeeds
    given:
      connect_failure:
        - { client: a, server: "b:17001", node: "b:7001", outcome: refused, bus: 1, count: 90, first_frame: 5 }
      flow:
        - { server: "b:17001", handshake: answered, first_frame: 1 }
        - { server: "b:17001", handshake: refused, first_frame: 95 }
    expect: [{ node: "b:7001" }]
