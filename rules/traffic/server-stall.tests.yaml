tests:
  - name: one client, and the other nodes wait with it
    given:
      slow_request:
        - { client: c, node: "h:9001", command: GET, ms: 1481.9, reply_frame: 1150, stream: 1, began_s: 2.0,
            ended_s: 3.5 }
      bus_lag: [{ node: "h:9001", max_ms: 1272.0, ended_s: 3.51 }]
    expect: [{ node: "h:9001", connections: 1 }]
  - name: it did not come back, and clients gave up at different times
    given:
      slow_request:
        - { client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, ms: 2000.0, began_s: 1.0, ended_s: 3.0,
            request_frame: 5, reply_frame: 9, stream: 0, unanswered: 1 }
        - { client: 10.0.0.8, node: "10.0.0.1:7001", command: GET, ms: 1000.0, began_s: 1.2, ended_s: 2.2,
            request_frame: 6, reply_frame: 10, stream: 1, unanswered: 1 }
    expect: [{ node: "10.0.0.1:7001", ms: 2000, connections: 2, outcome: unanswered }]
  - name: three connections together
    given:
      slow_request:
        - { client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, ms: 900.0, ended_s: 1.90, request_frame: 5,
            reply_frame: 9, stream: 0 }
        - { client: 10.0.0.8, node: "10.0.0.1:7001", command: SET, ms: 700.0, ended_s: 1.91, request_frame: 6,
            reply_frame: 10, stream: 1 }
        - { client: 10.0.0.7, node: "10.0.0.1:7001", command: PING, ms: 500.0, ended_s: 1.92, request_frame: 7,
            reply_frame: 11, stream: 2 }
    expect: [{ node: "10.0.0.1:7001", ms: 900, connections: 3, request_frame: 5 }]
  - name: replicas that wait for the same RDB, and the hello messages of Sentinels
    given:
      slow_request:
        - { client: 10.0.0.9, node: "10.0.0.1:7001", command: PSYNC, ms: 5400.0, ended_s: 6.90, request_frame: 5,
            reply_frame: 9, stream: 0 }
        - { client: 10.0.0.8, node: "10.0.0.1:7001", command: PSYNC, ms: 5000.0, ended_s: 6.91, request_frame: 6,
            reply_frame: 10, stream: 1 }
        - { client: 10.0.0.9, node: "10.0.0.2:7001", command: PUBLISH, ms: 700.0, ended_s: 1.90, request_frame: 5,
            reply_frame: 9, stream: 2 }
        - { client: 10.0.0.8, node: "10.0.0.2:7001", command: PUBLISH, ms: 700.0, ended_s: 1.90, request_frame: 6,
            reply_frame: 10, stream: 3 }
        - { client: 10.0.0.7, node: "10.0.0.2:7001", command: PUBLISH, ms: 700.0, ended_s: 1.90, request_frame: 6,
            reply_frame: 10, stream: 4 }
    expect: []
  - name: two of them, one after the other, other nodes, short ones, one connection
    given:
      slow_request:
        - { client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, ms: 900.0, ended_s: 1.90, request_frame: 5,
            reply_frame: 9, stream: 0 }
        - { client: 10.0.0.8, node: "10.0.0.1:7001", command: SET, ms: 700.0, ended_s: 1.91, request_frame: 6,
            reply_frame: 10, stream: 1 }
        - { client: 10.0.0.7, node: "10.0.0.1:7001", command: GET, ms: 499.0, ended_s: 1.90, request_frame: 5,
            reply_frame: 9, stream: 2 }
        - { client: 10.0.0.6, node: "10.0.0.2:7001", command: GET, ms: 900.0, ended_s: 1.90, request_frame: 5,
            reply_frame: 9, stream: 3 }
        - { client: 10.0.0.5, node: "10.0.0.1:7001", command: GET, ms: 900.0, ended_s: 1.99, request_frame: 5,
            reply_frame: 9, stream: 4 }
        - { client: 10.0.0.5, node: "10.0.0.1:7001", command: GET, ms: 900.0, ended_s: 1.80, request_frame: 5,
            reply_frame: 9, stream: 5 }
        - { client: 10.0.0.4, node: "10.0.0.1:7001", command: GET, ms: 900.0, ended_s: 3.90, request_frame: 5,
            reply_frame: 9, stream: 6 }
        - { client: 10.0.0.4, node: "10.0.0.1:7001", command: GET, ms: 900.0, ended_s: 3.91, request_frame: 5,
            reply_frame: 9, stream: 6 }
        - { client: 10.0.0.4, node: "10.0.0.1:7001", command: GET, ms: 900.0, ended_s: 3.92, request_frame: 5,
            reply_frame: 9, stream: 6 }
    expect: []
  - name: one client waits while the cluster goes down
    given:
      slow_request:
        - { node: "h:1", stream: 0, command: GET, ms: 3985, began_s: 1, ended_s: 5, unanswered: 0, request_frame: 10,
            reply_frame: 90 }
      traffic_error: [{ node: "h:2", code: CLUSTERDOWN, first_frame: 60 }]
    expect: [{ node: "h:1", connections: 1 }]
  - name: the only client waits for a small hash
    given:
      slow_request:
        - { node: "h:1", stream: 0, command: HGETALL, ms: 2000, ended_s: 5, unanswered: 0, cheap: 1, reply_bytes: 40 }
    expect: [{ case: one_client, node: "h:1", ms: 2000, command: HGETALL }]
  - name: one slow request; the late pongs and the CLUSTERDOWN belong to another node or another time
    given:
      slow_request:
        - { node: "h:1", stream: 0, command: GET, ms: 1500, ended_s: 5, request_frame: 10, reply_frame: 90 }
        - { node: "h:2", stream: 1, command: GET, ms: 1500, ended_s: 5, request_frame: 11, reply_frame: 400 }
      bus_lag: [{ node: "h:1", max_ms: 1200, ended_s: 9 }, { node: "h:3", max_ms: 1200, ended_s: 5 }]
      traffic_error: [{ node: "h:3", code: CLUSTERDOWN, first_frame: 2000 }]
    expect: []
  - name: a slow request ends together with a short one, a PSYNC and a truncated request
    given:
      slow_request:
        - { node: "h:1", stream: 0, command: GET, ms: 1500, ended_s: 5 }
        - { node: "h:1", stream: 1, command: SET, ms: 200, ended_s: 5 }
        - { node: "h:1", stream: 2, command: PSYNC, ms: 5000, ended_s: 5 }
        - { node: "h:1", stream: 3, command: (unknown), ms: 5000, ended_s: 5 }
    expect: []
  - name: KEYS is slow by itself while the cluster goes down
    given:
      slow_request:
        - { node: "h:1", stream: 0, command: KEYS, ms: 3985, ended_s: 5, request_frame: 10, reply_frame: 90 }
      traffic_error: [{ node: "h:2", code: CLUSTERDOWN, first_frame: 60 }]
    expect: []
  - name: cheap requests that are brief, unanswered, a PSYNC, retransmitted, or behind KEYS
    given:
      slow_request:
        - { node: "h:1", stream: 1, command: GET, ms: 700, ended_s: 5, unanswered: 0, cheap: 1 }
        - { node: "h:2", stream: 2, command: GET, ms: 2000, ended_s: 5, unanswered: 1, cheap: 1 }
        - { node: "h:3", stream: 3, command: PSYNC, ms: 2000, ended_s: 5, unanswered: 0, cheap: 1 }
        - { node: "h:4", stream: 4, command: GET, ms: 2000, ended_s: 5, unanswered: 0, cheap: 1 }
        - { node: "h:5", stream: 5, command: GET, ms: 2000, ended_s: 5, unanswered: 0, cheap: 1 }
        - { node: "h:5", stream: 5, command: KEYS, ms: 2000, ended_s: 5, unanswered: 0, cheap: 0 }
        - { node: "h:6", stream: 6, command: GET, ms: 2000, ended_s: 5, unanswered: 0 }
      flow: [{ stream: 4, retransmissions: 3, client_zero_windows: 0 }]
    expect: []
  - name: a cheap request waits; losses and slow commands belong to other connections, nodes and times
    given:
      slow_request:
        - { node: "h:1", stream: 1, command: GET, ms: 2000, ended_s: 5, unanswered: 0, cheap: 1 }
        - { node: "h:1", stream: 1, command: KEYS, ms: 300, ended_s: 9, unanswered: 0, cheap: 0 }
        - { node: "h:2", stream: 2, command: KEYS, ms: 300, ended_s: 5, unanswered: 0, cheap: 0 }
      flow: [{ stream: 1, retransmissions: 0, client_zero_windows: 0 }, { stream: 2, handshake_ms: 1500 }]
    expect: [{ case: one_client, node: "h:1" }]
  - name: requests that never reached their node; those to a node with a full window did
    given:
      slow_request:
        - { node: "h:1", stream: 1, command: GET, ms: 1500, ended_s: 5 }
        - { node: "h:1", stream: 2, command: GET, ms: 1500, ended_s: 5 }
        - { node: "h:2", stream: 3, command: GET, ms: 1500, ended_s: 5 }
        - { node: "h:2", stream: 4, command: GET, ms: 1500, ended_s: 5 }
      flow:
        - { stream: 1, client_unheard_s: 1.4, server_zero_windows: 0 }
        - { stream: 3, client_unheard_s: 1.4, server_zero_windows: 2 }
        - { stream: 4, client_unheard_s: 0, server_zero_windows: 0 }
    expect: [{ node: "h:2" }]
  - name: two requests end apart, each together with another node's, a brief one and a PSYNC
    given:
      slow_request:
        - { node: "h:1", stream: 1, command: GET, ms: 1500, began_s: 1, ended_s: 2.5, unanswered: 0 }
        - { node: "h:1", stream: 2, command: GET, ms: 1500, began_s: 1.08, ended_s: 2.58, unanswered: 0 }
        - { node: "h:2", stream: 3, command: GET, ms: 1500, began_s: 1.04, ended_s: 2.54, unanswered: 0 }
        - { node: "h:1", stream: 4, command: GET, ms: 200, began_s: 2.34, ended_s: 2.54, unanswered: 0 }
        - { node: "h:1", stream: 5, command: PSYNC, ms: 1500, began_s: 1.04, ended_s: 2.54, unanswered: 0 }
    expect: []
