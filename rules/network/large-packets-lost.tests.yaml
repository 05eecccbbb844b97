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
  - name: each end is quoted with its own interface
    given:
      broken_connection: [{ origin: "b:1", target: "c:1", purpose: bus, result: large_lost }]
      network_card: [{ node: "a:1", mtu: 1400 }, { node: "b:1", mtu: 1500 }, { node: "c:1", mtu: 9000 }]
      node: [{ node: "a:1", host: a }, { node: "b:1", host: b }, { node: "c:1", host: c }]
    expect: [{ node: "b:1", host: c, mtu: 1500, other_mtu: 9000 }]
  - name: in a capture, another handshake succeeds while a large request is lost
    given:
      flow:
        - &stalled { client_host: a, server: "b:1", handshake: answered, unheard_bytes: 1448, retransmissions: 5,
            client_unheard_s: 5.0, server_unheard_s: 0.0, first_frame: 1, unheard_frame: 10, last_frame: 50 }
        - &opened { client_host: a, server: "b:1", handshake: answered, first_frame: 20 }
    expect: [{ case: capture, host: a, server: "b:1", connections: 1, seconds: "5.0" }]
  - name: in a capture, a firewall forgot an older or an idle connection
    given:
      flow:
        - { client_host: a, server: "b:1", handshake: missed, unheard_bytes: 1448, retransmissions: 5,
            client_unheard_s: 5.0, server_unheard_s: 0.0, unheard_frame: 10, last_frame: 50 }
        - { client_host: a, server: "b:1", handshake: answered, unheard_bytes: 1448, retransmissions: 5,
            client_unheard_s: 5.0, server_unheard_s: 0.0, unheard_frame: 10, last_frame: 50, idle_before_s: 400.0 }
        - *opened
    expect: []
  - name: in a capture, a small segment is lost, and TCP repairs the loss of a large one
    given:
      flow:
        - { client_host: a, server: "b:1", handshake: answered, unheard_bytes: 40, retransmissions: 5,
            client_unheard_s: 5.0, server_unheard_s: 0.0, unheard_frame: 10, last_frame: 50 }
        - { client_host: a, server: "b:1", handshake: answered, unheard_bytes: 1448, retransmissions: 5,
            client_unheard_s: 0.4, server_unheard_s: 0.0, unheard_frame: 10, last_frame: 50 }
        - *opened
    expect: []
  - name: in a capture on the server's host, the ends of two large requests arrive, and then nothing
    given:
      flow:
        - &incomplete { client_host: a, server: "b:1", undelivered_bytes: 4344, seconds: 0.01,
            last_at: "2027-01-04T10:00:00.000Z" }
        - *incomplete
      capture_quality: [{ last_at: "2027-01-04T10:00:05.000Z" }]
    expect: [{ case: capture, host: a, connections: 2 }]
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
  - name: an outage stalls a connection, and the next one carries full-size segments
    given:
      flow:
        - { client_host: c, server: "s:1", handshake: answered, first_frame: 1, last_frame: 90, retransmissions: 5,
            client_unheard_s: 0.0, server_unheard_s: 5.0, unheard_bytes: 1448, unheard_frame: 40 }
        - { client_host: c, server: "s:1", handshake: answered, first_frame: 80, last_frame: 200, seconds: 4.0,
            client_unheard_s: 0.0, server_unheard_s: 0.0, undelivered_bytes: 0, unanswered: 0, one_sided: 0,
            largest_client_segment: 40, largest_server_segment: 1448 }
    expect: []
  - name: an outage stalls a connection, and the resent segment arrives afterwards
    given:
      flow:
        - { client_host: c, server: "s:1", handshake: answered, first_frame: 1, last_frame: 90, retransmissions: 5,
            client_unheard_s: 0.0, server_unheard_s: 5.0, unheard_bytes: 1448, unheard_frame: 40, unheard_arrived: 1 }
        - { client_host: c, server: "s:1", handshake: answered, first_frame: 80, last_frame: 200 }
    expect: []
