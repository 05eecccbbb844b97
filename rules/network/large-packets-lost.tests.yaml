tests:
  - name: jumbo frames on two hosts, and a switch that doesn't take them
    given:
      broken_connection:
        - { origin: "d:7000", target: "a:7000", purpose: replication, layer: packets, result: large_lost, source: x }
      network_card:
        - { node: "a:7000", device: eth0, mtu: 9000 }
        - { node: "b:7000", device: eth0, mtu: 1500 }
        - { node: "c:7000", device: eth0, mtu: 1500 }
        - { node: "d:7000", device: eth0, mtu: 9000 }
      node: [{ node: "a:7000", host: a }, { node: "d:7000", host: d }]
    expect: [{ node: "a:7000", other: "d:7000", mtu: 9000, usual_mtu: 1500 }]
  - name: all are alike, and the path between two takes less
    given:
      broken_connection:
        - { origin: "a:7000", target: "d:7000", purpose: bus, layer: packets, result: large_lost, source: x }
      network_card: [{ node: "a:7000", device: eth0, mtu: 1500 }, { node: "d:7000", device: eth0, mtu: 1500 }]
      node: [{ node: "d:7000", host: d }]
    expect: [{ why: path }]
  - name: silence between hosts with usual interfaces
    given:
      broken_connection:
        - { origin: "a:7000", target: "d:7000", purpose: bus, layer: data, result: silent, holds: packets, source: x }
      network_card: [{ node: "a:7000", device: eth0, mtu: 1500 }, { node: "d:7000", device: eth0, mtu: 1500 }]
      node: [{ node: "d:7000", host: d }]
    expect: []
  - name: a large PING from here gets no answer
    given:
      node: [{ node: "a:1", host: a }, { node: "b:1", host: b }]
      probe: [{ kind: path, node: "a:1", result: large_lost }, { kind: path, node: "b:1", result: clear }]
    expect: [{ node: "a:1", case: from_here }]
  - name: in a capture, a path of 1400 bytes between hosts of 1500
    given:
      flow:
        - { kind: bus, client_host: a, server: "b:17000", handshake: answered, client_bytes: 1448, server_bytes: 0,
            retransmissions: 12, client_unheard_s: 5.0, server_unheard_s: 0.0, stream: 1, first_frame: 1 }
        - { kind: bus, client_host: a, server: "c:17000", handshake: answered, client_bytes: 1448, server_bytes: 0,
            retransmissions: 12, client_unheard_s: 5.0, server_unheard_s: 0.0, stream: 2, first_frame: 2 }
    expect: [{ case: capture, host: a, server: "b:17000", servers: 2, seconds: "5.0" }]
  - name: in a capture, a firewall that forgot a connection, and packets lost at random
    given:
      flow:
        - { kind: resp, client_host: a, server: "b:7000", handshake: missed, client_bytes: 1448, server_bytes: 0,
            retransmissions: 12, client_unheard_s: 5.0, server_unheard_s: 0.0, stream: 1, first_frame: 1 }
        - { kind: resp, client_host: a, server: "b:7000", handshake: answered, client_bytes: 90448, server_bytes: 9000,
            retransmissions: 12, client_unheard_s: 0.4, server_unheard_s: 0.2, stream: 2, first_frame: 2 }
    expect: []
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
  - name: two hosts use jumbo frames, and a long command blocks the server on one of them
    given:
      broken_connection: [{ origin: "a:1", target: "b:1", result: silent, holds: packets }]
      node: [{ node: "a:1", state: answered }, { node: "b:1", state: unresponsive }]
      network_card:
        - { node: "a:1", mtu: 9000 }
        - { node: "b:1", mtu: 9000 }
        - { node: "c:1", mtu: 1500 }
        - { node: "d:1", mtu: 1500 }
    expect: []
  - name: on the client's host, only the ends of two large replies arrive
    given:
      flow:
        - { client_host: a, server: "b:7000", undelivered_bytes: 4344, waited_s: 3.0, unanswered_frame: 51 }
        - { client_host: a, server: "b:7000", undelivered_bytes: 4344, waited_s: 3.0, unanswered_frame: 155 }
    expect: [{ case: capture, host: a, connections: 2, seconds: "3.0", frame: 51 }]
  - name: a single gap, a small gap, and a gap that TCP had no time to repair
    given:
      flow:
        - { client_host: a, server: "b:7000", undelivered_bytes: 4344, waited_s: 3.0 }
        - { client_host: a, server: "b:7000", undelivered_bytes: 40, waited_s: 3.0 }
        - { client_host: a, server: "b:7000", undelivered_bytes: 4344, waited_s: 0.2 }
    expect: []
