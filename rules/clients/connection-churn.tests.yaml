tests:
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
