tests:
  - name: each end is quoted with its own interface
    given:
      broken_connection: [{ origin: "b:1", target: "c:1", purpose: bus, result: large_lost }]
      network_card: [{ node: "a:1", mtu: 1400 }, { node: "b:1", mtu: 1500 }, { node: "c:1", mtu: 9000 }]
      node: [{ node: "a:1", host: a }, { node: "b:1", host: b }, { node: "c:1", host: c }]
    expect: [{ node: "b:1", host: c, mtu: 1500, other_mtu: 9000 }]
  - name: in a capture, one connection stalls, one is older than the capture, and one waits without retransmitting
    given:
      flow:
        - { client_host: a, handshake: answered, client_bytes: 1448, retransmissions: 12, client_unheard_s: 5.0 }
        - { client_host: a, handshake: missed, client_bytes: 1448, retransmissions: 12, client_unheard_s: 5.0 }
        - { client_host: a, handshake: answered, client_bytes: 1448, retransmissions: 0, client_unheard_s: 5.0 }
    expect: []
