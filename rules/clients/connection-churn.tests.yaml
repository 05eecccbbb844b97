tests:
  - name: a connection for each command
    given:
      activity: [{ node: "h:9001", connections: 90000, commands: 95000 }]
      node: [{ node: "h:9001", uptime_seconds: 600000 }]
      rate:
        - { node: "h:9001", name: total_connections_received, difference: 400.0, per_second: 200.0, window_ms: 2000 }
        - { node: "h:9001", name: total_commands_processed, difference: 500.0, per_second: 250.0, window_ms: 2000 }
    expect: [{ node: "h:9001", per_second: 200 }]
  - name: since the start, where the counters were read once
    given:
      activity: [{ node: "h:9001", connections: 90000, commands: 95000 }]
      node: [{ node: "h:9001", uptime_seconds: 600 }]
    expect: [{ node: "h:9001", per_second: 150 }]
  - name: a rejected replica keeps reconnecting
    given:
      activity: [{ node: "h:9001", connections: 90000, commands: 95000 }]
      node: [{ node: "h:9001", uptime_seconds: 600 }]
      replica_link: [{ node: "h:9004", master: "h:9001", status: down, syncing: 0 }]
    expect: []
  - name: this scan, many commands for each, few connections
    given:
      activity:
        - { node: "h:9001", connections: 90, commands: 95 }
        - { node: "h:9002", connections: 90000, commands: 99999999 }
        - { node: "h:9003", connections: 90, commands: 95 }
      node: [{ node: "h:9001", uptime_seconds: 60 }, { node: "h:9002", uptime_seconds: 600 },
        { node: "h:9003", uptime_seconds: 600 }]
      rate:
        - { node: "h:9001", name: total_connections_received, difference: 3.0, per_second: 300.0, window_ms: 10 }
        - { node: "h:9001", name: total_commands_processed, difference: 5.0, per_second: 500.0, window_ms: 10 }
    expect: []
  - name: one command each
    given:
      traffic_peer: [{ client: 10.0.0.9, node: "h:1", connections: 40, short_lived: 32, commands: 40 }]
      capture_quality: [{ seconds: 20.0 }]
    expect: [{ case: capture, client: 10.0.0.9, node: "h:1", connections: 40, short_lived: 32, per_second: 2 }]
  - name: few, long ones, spread over a long time
    given:
      traffic_peer:
        - { client: 10.0.0.9, node: "h:1", connections: 40, short_lived: 29, commands: 40 }
        - { client: 10.0.0.8, node: "h:1", connections: 100, short_lived: 79, commands: 40000 }
        - { client: 10.0.0.7, node: "h:1", connections: 39, short_lived: 39, commands: 39 }
      capture_quality: [{ seconds: 20.0 }]
    expect: []
  - name: the counters and a capture show the same client
    given:
      activity: [{ node: "h:1", connections: 90000, commands: 95000 }]
      node: [{ node: "h:1", uptime_seconds: 600 }]
      traffic_peer: [{ client: 10.0.0.9, node: "h:1", connections: 3000, short_lived: 3000, commands: 3000 }]
      capture_quality: [{ seconds: 20.0 }]
    expect: [{ node: "h:1", per_second: 150 }, { case: capture, node: "h:1", client: 10.0.0.9 }]
  - name: in a capture, only connections that the client abandons while waiting are timeouts
    parameters: { minimum: 3 }
    given:
      capture_quality: [{ seconds: 1.0 }]
      traffic_peer:
        - { client: a, node: "h:1", connections: 3, short_lived: 3, commands: 3 }
        - { client: b, node: "h:1", connections: 3, short_lived: 3, commands: 3 }
      flow:
        - { client_host: a, server: "h:1", closed_by: client, commands: 1, seconds: 0.3 }
        - { client_host: a, server: "h:1", closed_by: client, commands: 1, seconds: 0.3, unanswered: 1,
            idle_seconds: 1 }
        - { client_host: b, server: "h:1", closed_by: client, commands: 1, seconds: 0.3 }
        - { client_host: b, server: "h:1", closed_by: client, commands: 1, seconds: 0.3, unanswered: 0,
            idle_seconds: 0 }
        - { client_host: b, server: "h:1", closed_by: server, commands: 1, seconds: 0.3 }
        - { client_host: b, server: "h:1", closed_by: client, commands: 9, seconds: 0.3 }
        - { client_host: b, server: "h:1", closed_by: client, commands: 1, seconds: 0.001 }
        - { client_host: b, server: "h:1", closed_by: client, commands: 1, seconds: 0.3, said_quit: 1 }
        - { client_host: b, server: "h:2", closed_by: client, commands: 1, seconds: 0.3 }
    expect: [{ case: timeouts, client: a, timeouts: 2 }, { case: capture, client: b, timeouts: 1 }]
