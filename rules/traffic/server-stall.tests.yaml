tests:
  - name: three stalls, of which the longest is shown
    given:
      traffic_stall:
        - { node: "h:1", ms: 1132, connections: 3, command: GET, began_at: "2027-01-01T10:00:01Z" }
        - { node: "h:1", ms: 1410, connections: 2, command: SET, began_at: "2027-01-01T10:00:04Z", unanswered: 1 }
        - { node: "h:1", ms: 500, connections: 3, command: GET, began_at: "2027-01-01T10:00:07Z" }
    expect: [{ node: "h:1", ms: 1410, times: 3, outcome: unanswered, first_at: "2027-01-01T10:00:01Z" }]
  - name: one client waits, and the other nodes wait with it
    given:
      traffic_stall: [{ node: "h:1", ms: 1482, connections: 1, command: GET, cheap: 1, began_s: 2.0 }]
      bus_lag: [{ node: "h:1", max_ms: 1272.0, ended_s: 3.51 }]
    expect: [{ node: "h:1", connections: 1 }]
  - name: the only client waits for a small hash, and the late PONG belongs to another time
    given:
      traffic_stall: [{ node: "h:1", ms: 2000, connections: 1, command: HGETALL, cheap: 1, unanswered: 0, began_s: 2 }]
      bus_lag: [{ node: "h:1", max_ms: 1200, ended_s: 9 }]
    expect: [{ case: one_client, node: "h:1", ms: 2000, command: HGETALL }]
  - name: the records of three TLS connections
    given:
      traffic_stall: [{ node: "h:1", ms: 1500, connections: 3, cheap: 0, may_block: 1 }]
    expect: [{ case: tls, node: "h:1", ms: 1500, severity: warning }]
  - name: a TLS handshake waits too
    given:
      traffic_stall: [{ node: "h:1", ms: 1500, connections: 3, cheap: 0, may_block: 0 }]
    expect: [{ case: tls, severity: null }]
  - name: the network drops a reply, and another server is always this slow to reach
    given:
      traffic_stall:
        - { node: "h:1", ms: 1500, connections: 3, command: GET, stream: 1 }
        - { node: "h:2", ms: 610, connections: 3, command: GET }
      flow: [{ stream: 1, undelivered_bytes: 4344 }]
      traffic_command: [{ node: "h:2", timed: 30, p50_us: 600000.0 }]
    expect: []
  - name: short pauses, a single KEYS, and a single request without a reply
    given:
      traffic_stall:
        - { node: "h:1", ms: 499, connections: 9, command: GET }
        - { node: "h:2", ms: 900, connections: 2, command: GET, cheap: 1, unanswered: 0 }
        - { node: "h:3", ms: 4000, connections: 1, command: KEYS, cheap: 0, unanswered: 0 }
        - { node: "h:4", ms: 4000, connections: 1, command: GET, cheap: 1, unanswered: 1 }
    expect: []
  - name: the network loses the requests, is slow, or loses a reply
    given:
      traffic_stall:
        - { node: "h:1", ms: 1500, connections: 3, command: GET, stream: 1, first_frame: 10, last_frame: 50 }
        - { node: "h:2", ms: 600, connections: 3, command: GET, stream: 2 }
        - { node: "h:3", ms: 2000, connections: 1, command: GET, stream: 3, cheap: 1, unanswered: 0 }
      flow:
        - { stream: 1, client_unheard_s: 1.4, server_zero_windows: 0, unheard_frame: 12 }
        - { stream: 2, server: "h:2", handshake_ms: 590 }
        - { stream: 3, retransmissions: 3, client_zero_windows: 0, holes: 0 }
    expect: []
  - name: requests are retransmitted because the stalled node's window is full
    given:
      traffic_stall:
        - { node: "h:1", ms: 1500, connections: 3, command: SET, stream: 1, first_frame: 1, last_frame: 50 }
      flow: [{ stream: 1, client_unheard_s: 1.4, server_zero_windows: 2, unheard_frame: 12 }]
    expect: [{ node: "h:1" }]
