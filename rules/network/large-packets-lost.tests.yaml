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
  - name: in a capture, another handshake succeeds while a large request is lost
    given:
      flow:
        - &stalled { client_host: a, server: "b:1", handshake: answered, client_bytes: 1448, retransmissions: 5,
            client_unheard_s: 5.0, first_frame: 1, unheard_frame: 10, last_frame: 50 }
        - { client_host: a, server: "b:1", handshake: answered, first_frame: 20 }
    expect: [{ host: a, connections: 1 }]
  - name: in a capture, the host is down
    given:
      flow:
        - *stalled
        - *stalled
        - { client_host: a, server: "b:1", handshake: requested, first_frame: 20 }
        - { client_host: a, server: "c:1", handshake: answered, first_frame: 20 }
        - { client_host: d, server: "b:1", handshake: answered, first_frame: 20 }
    expect: []
