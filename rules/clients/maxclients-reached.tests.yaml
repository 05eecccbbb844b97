tests:
  - name: protected mode rejects a client, and there is room
    given:
      node: [{ node: "h:9001", state: answered }]
      client_load: [{ node: "h:9001", connected: 2, limit_clients: 10000 }]
      rate: [{ node: "h:9001", name: rejected_connections, difference: 3 }]
    expect: []
  - name: an application that leaks connections
    given:
      node: [{ node: "h:1", port: 1, state: max_clients }]
      connection_holder: [{ node: "h:1", client_host: 10.0.0.9, program: python3, connections: 196, total: 200 }]
    expect: [{ holder: program, held: 196, total: 200, client_host: 10.0.0.9, program: python3,
        wanted_clients: 10000, wanted_files: 65535 }]
  - name: the scan itself was refused
    given:
      node: [{ node: "h:9001", state: max_clients, detail: ERR max number of clients + cluster connections reached }]
    expect: [{ node: "h:9001", how: scan }]
  - name: the scan got the last place
    given:
      node: [{ node: "h:9001", state: answered }]
      client_load: [{ node: "h:9001", connected: 10000, limit_clients: 10000 }]
      rate: [{ node: "h:9001", name: rejected_connections, difference: 3.0, per_second: 90.0, window_ms: 30 }]
    expect: [{ node: "h:9001", limit_clients: 10000 }]
  - name: refused in the past, or dead
    given:
      node: [{ node: "h:9001", state: answered }, { node: "h:9002", state: refused }]
      activity: [{ node: "h:9001", rejected_connections: 500 }]
      rate: [{ node: "h:9001", name: rejected_connections, difference: 0.0, per_second: 0.0, window_ms: 30 }]
    expect: []
  - name: two hosts are rejected in a capture
    given:
      traffic_login:
        - { client: 10.0.0.9, node: "h:1", outcome: too_many_clients, count: 2, first_frame: 8, stream: 0 }
        - { client: 10.0.0.8, node: "h:1", outcome: too_many_clients, count: 1, first_frame: 4, stream: 0 }
    expect: [{ case: capture, node: "h:1", connections: 3, hosts: 2, first_frame: 4 }]
  - name: protected mode
    given:
      traffic_login: [{ client: 10.0.0.9, node: "h:1", outcome: protected, count: 2, first_frame: 4, stream: 0 }]
    expect: []
  - name: one is nearly full and has refused clients, the other has recovered
    given:
      node: [{ node: "h:1", state: answered }, { node: "h:2", state: answered }]
      client_load:
        - { node: "h:1", connected: 280, bus_connections: 10, limit_clients: 300 }
        - { node: "h:2", connected: 9, limit_clients: 300 }
      activity: [{ node: "h:1", rejected_connections: 31 }, { node: "h:2", rejected_connections: 31 }]
    expect: [{ node: "h:1", case: nearly, used: 290 }]
  - name: >-
      four full nodes: a low limit, a low file limit, a leaking host, and one that has a low limit in its file only
    given:
      node: [{ node: "h:1", state: max_clients }, { node: "h:2", state: max_clients },
        { node: "h:3", state: max_clients }, { node: "h:4", state: max_clients }, { node: "h:5", state: answered }]
      config:
        - { node: "h:1", name: maxclients, value: "100", origin: live }
        - { node: "h:4", name: maxclients, value: "10000", origin: live }
        - { node: "h:4", name: maxclients, value: "50", origin: "/c/redis.conf" }
        - { node: "h:4", name: maxmemory, value: "900000", origin: live }
      log_event: [{ node: "h:2", kind: file-limit, since_start: 1 }, { node: "h:1", kind: file-limit, since_start: 0 },
        { node: "h:1", kind: ready, since_start: 1 }]
      connection_holder: [{ node: "h:3", client_host: app }]
      rate:
        - { node: "h:1", name: rejected_connections, difference: 3 }
        - { node: "h:5", name: expired_keys, difference: 9 }
    expect:
      - { node: "h:1", difference: lower, holder: "" }
      - { node: "h:2", difference: file_limit }
      - { node: "h:3", holder: host }
      - { node: "h:4", difference: "" }
  - name: nearly full, with no rejection yet
    given: { client_load: [{ node: "h:1", connected: 476, limit_clients: 500 }] }
    expect: [{ case: nearly, used: 476 }]
