tests:
  - name: a delay that was forgotten
    given:
      network_path:
        - { node: "h:1", peer: "h:2", round_trip_ms: 0.2 }
        - { node: "h:1", peer: "h:3", round_trip_ms: 200.5 }
        - { node: "h:2", peer: "h:3", round_trip_ms: 201.0 }
      network_card: [{ node: "h:3", device: eth0, queue: netem }]
      node: [{ node: "h:1" }, { node: "h:2" }, { node: "h:3", host: h }]
    expect: [{ node: "h:3", ms: 200, queue: netem }]
  - name: all are far from each other
    given:
      network_path:
        - { node: "h:1", peer: "h:2", round_trip_ms: 80.0 }
        - { node: "h:2", peer: "h:3", round_trip_ms: 90.0 }
        - { node: "h:3", peer: "h:1", round_trip_ms: 70.0 }
      node: [{ node: "h:1" }, { node: "h:2" }, { node: "h:3" }]
    expect: []
  - name: in a capture, twelve milliseconds
    given:
      flow:
        - { kind: resp, client_host: h9, server: "h1:7001", handshake: answered, handshake_ms: 12.5, first_frame: 4 }
        - { kind: bus, client_host: h9, server: "h1:7001", handshake: answered, handshake_ms: 14.0, first_frame: 3 }
    expect: [{ case: capture, server: "h1:7001", client: h9, connections: 2, ms: 12 }]
  - name: in a capture, one of two is quick, one alone, unknown
    given:
      flow:
        - { kind: resp, client_host: h9, server: "h1:7001", handshake: answered, handshake_ms: 12.5, first_frame: 4 }
        - { kind: resp, client_host: h9, server: "h1:7001", handshake: answered, handshake_ms: 0.5, first_frame: 4 }
        - { kind: resp, client_host: h9, server: "h2:7001", handshake: answered, handshake_ms: 12.5, first_frame: 4 }
        - { kind: resp, client_host: h9, server: "h2:7001", handshake: missed, first_frame: 4 }
    expect: []
  - name: a node in another zone, and one with a single measurement
    given:
      network_path:
        - { node: "h:1", peer: "h:2", round_trip_ms: 0.1 }
        - { node: "h:1", peer: "h:3", round_trip_ms: 5.0 }
        - { node: "h:2", peer: "h:3", round_trip_ms: 5.0 }
        - { node: "h:1", peer: "h:4", round_trip_ms: 200.0 }
      node: [{ node: "h:3" }, { node: "h:4" }]
    expect: []
  - name: in a capture, one slow handshake that the requests confirm, beside faster paths and another protocol
    given:
      flow:
        - { kind: resp, client_host: c, server: "h:1", handshake: answered, handshake_ms: 30.0 }
        - { kind: resp, client_host: c, server: "h:1", handshake: answered }
        - { kind: other, client_host: c, server: "h:1", handshake: answered, handshake_ms: 30.0 }
      traffic_command:
        - { client: c, node: "h:1", timed: 50, p50_us: 30000 }
        - { client: c, node: "h:1", timed: 1, p50_us: 100 }
        - { client: c, node: "h:2", timed: 50, p50_us: 100 }
        - { client: d, node: "h:1", timed: 50, p50_us: 100 }
    expect: [{ server: "h:1", connections: 1 }]
  - name: the only replica is far away
    given:
      replica_link: [{ node: "b:1", master: "a:1" }]
      network_path:
        - { node: "a:1", peer: "b:1", round_trip_ms: 201.2 }
        - { node: "b:1", peer: "a:1", round_trip_ms: 208.7 }
    expect: [{ case: replica, node: "b:1", ms: 201 }]
  - name: the only replica is near
    given:
      replica_link: [{ node: "b:1", master: "a:1" }]
      network_path: [{ node: "a:1", peer: "b:1", round_trip_ms: 1.2 }]
    expect: []
