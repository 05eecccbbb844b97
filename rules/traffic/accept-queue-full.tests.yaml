tests:
  - name: only the handshake is late
    parameters: { minimum: 1 }
    given: { flow: [{ server: "h:1", handshake_ms: 1020 }, { server: "h:1", replies: 99, retransmissions: 0 }] }
    expect: [{ late: 1 }]
  - name: all packets get lost
    parameters: { minimum: 1 }
    given: { flow: [{ server: "h:1", handshake_ms: 1020 }, { server: "h:1", replies: 99, retransmissions: 7 }] }
    expect: []
