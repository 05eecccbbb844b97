tests:
  - name: a connection for each command, on a server that has long had few
    given:
      counter:
        - { node: "h:1", name: total_connections_received, total: 90000, trend: growing, increase: 400,
            per_second: 200 }
        - { node: "h:1", name: total_commands_processed, total: 99999999, trend: growing, increase: 500 }
    expect: [{ node: "h:1", per_second: 200, period: "" }]
  - name: pasted text has only the average
    given:
      counter:
        - { node: "h:1", name: total_connections_received, total: 90000, trend: unmeasured, increase: 90000,
            per_second: 150 }
        - { node: "h:1", name: total_commands_processed, total: 95000, trend: unmeasured, increase: 95000 }
    expect: [{ node: "h:1", per_second: 150, period: average }]
  - name: a rejected replica keeps reconnecting
    given:
      counter:
        - { node: "h:1", name: total_connections_received, total: 90000, trend: growing, increase: 400,
            per_second: 200 }
        - { node: "h:1", name: total_commands_processed, total: 99999999, trend: growing, increase: 500 }
      replica_link: [{ node: "h:4", master: "h:1", status: down, syncing: 0 }]
    expect: []
  - name: this scan, a few health checks, and churn that has ended
    given:
      counter:
        - { node: "h:1", name: total_connections_received, total: 90, trend: growing, increase: 3, per_second: 300 }
        - { node: "h:1", name: total_commands_processed, total: 95, trend: growing, increase: 5 }
        - { node: "h:2", name: total_connections_received, total: 90000, trend: growing, increase: 50, per_second: 25 }
        - { node: "h:3", name: total_connections_received, total: 90000, trend: past, increase: 0, per_second: 0 }
        - { node: "h:3", name: total_commands_processed, total: 95000, trend: past, increase: 0 }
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
      counter:
        - { node: "h:1", name: total_connections_received, total: 90000, trend: growing, increase: 400,
            per_second: 200 }
        - { node: "h:1", name: total_commands_processed, total: 99999999, trend: growing, increase: 500 }
      traffic_peer: [{ client: 10.0.0.9, node: "h:1", connections: 3000, short_lived: 3000, commands: 3000 }]
      capture_quality: [{ seconds: 20.0 }]
    expect: [{ node: "h:1", per_second: 200 }, { case: capture, node: "h:1", client: 10.0.0.9 }]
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
  - name: one client reconnects for each request, beside a busy client with a persistent connection
    given:
      counter:
        - { node: "h:1", name: total_connections_received, trend: growing, increase: 130, per_second: 127 }
        - { node: "h:1", name: total_commands_processed, trend: growing, increase: 2072 }
    expect: [{ node: "h:1", per_second: 127 }]
