tests:
  - name: of three servers that close connections, one stopped and one was told to
    given:
      flow:
        - { kind: resp, closed_by: server, was_reset: 0, said_quit: 0, idle_seconds: 2.0, commands: 1, errors: 0,
            client_zero_windows: 0, server: "h:1" }
        - { kind: resp, closed_by: server, was_reset: 0, said_quit: 0, idle_seconds: 2.0, commands: 1, errors: 0,
            client_zero_windows: 0, server: "h:1" }
        - { kind: resp, closed_by: server, was_reset: 0, said_quit: 0, idle_seconds: 2.0, commands: 1, errors: 0,
            client_zero_windows: 0, server: "h:2" }
        - { kind: resp, closed_by: server, was_reset: 0, said_quit: 0, idle_seconds: 2.0, commands: 1, errors: 0,
            client_zero_windows: 0, server: "h:2" }
        - { kind: resp, closed_by: server, was_reset: 0, said_quit: 0, idle_seconds: 2.0, commands: 1, errors: 0,
            client_zero_windows: 0, server: "h:3" }
        - { kind: resp, closed_by: server, was_reset: 0, said_quit: 0, idle_seconds: 2.0, commands: 1, errors: 0,
            client_zero_windows: 0, server: "h:3" }
      traffic_outage: [{ node: "h:1" }]
      traffic_action: [{ node: "h:2", command: CLIENT KILL }, { node: "h:3", command: CONFIG SET }]
    expect: [{ server: "h:3" }]
