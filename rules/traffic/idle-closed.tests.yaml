tests:
  - name: two connections, the same idle time
    given:
      flow:
        - { kind: resp, client_host: h9, server: "h1:7001", closed_by: server, was_reset: 0, said_quit: 0,
            idle_seconds: 2.1, commands: 1, errors: 0, client_zero_windows: 0, last_frame: 9 }
        - { kind: resp, client_host: h8, server: "h1:7001", closed_by: server, was_reset: 0, said_quit: 0,
            idle_seconds: 3.0, commands: 1, errors: 0, client_zero_windows: 0, last_frame: 8 }
    expect: [{ server: "h1:7001", count: 2, seconds: 2, clients: 2, frame: 8 }]
  - name: one only
    given:
      flow:
        - { kind: resp, client_host: h9, server: "h1:7001", closed_by: server, was_reset: 0, said_quit: 0,
            idle_seconds: 2.1, commands: 1, errors: 0, client_zero_windows: 0, last_frame: 9 }
    expect: []
  - name: different idle times, by the client, QUIT, at once, refusals, resets, the bus
    given:
      flow:
        - { kind: resp, client_host: h9, server: "h1:7001", closed_by: server, was_reset: 0, said_quit: 0,
            idle_seconds: 2.0, commands: 1, errors: 0, client_zero_windows: 0, last_frame: 9 }
        - { kind: resp, client_host: h9, server: "h1:7001", closed_by: server, was_reset: 0, said_quit: 0,
            idle_seconds: 9.0, commands: 1, errors: 0, client_zero_windows: 0, last_frame: 9 }
        - { kind: resp, client_host: h9, server: "h2:7001", closed_by: server, was_reset: 0, said_quit: 0,
            idle_seconds: 2.0, commands: 1, errors: 0, client_zero_windows: 0, last_frame: 9 }
        - { kind: resp, client_host: h9, server: "h2:7001", closed_by: client, was_reset: 0, said_quit: 0,
            idle_seconds: 2.0, commands: 1, errors: 0, client_zero_windows: 0, last_frame: 9 }
        - { kind: resp, client_host: h9, server: "h2:7001", closed_by: server, was_reset: 0, said_quit: 1,
            idle_seconds: 2.0, commands: 1, errors: 0, client_zero_windows: 0, last_frame: 9 }
        - { kind: resp, client_host: h9, server: "h2:7001", closed_by: server, was_reset: 0, said_quit: 0,
            idle_seconds: 0.5, commands: 1, errors: 0, client_zero_windows: 0, last_frame: 9 }
        - { kind: resp, client_host: h9, server: "h2:7001", closed_by: server, was_reset: 0, said_quit: 0,
            idle_seconds: 2.0, commands: 1, errors: 1, client_zero_windows: 0, last_frame: 9 }
        - { kind: resp, client_host: h9, server: "h2:7001", closed_by: server, was_reset: 1, said_quit: 0,
            idle_seconds: 2.0, commands: 1, errors: 0, client_zero_windows: 0, last_frame: 9 }
        - { kind: resp, client_host: h9, server: "h2:7001", closed_by: server, was_reset: 0, said_quit: 0,
            idle_seconds: 2.0, commands: 1, errors: 0, client_zero_windows: 2, last_frame: 9 }
        - { kind: bus, client_host: h9, server: "h2:7001", closed_by: server, was_reset: 0, said_quit: 0,
            idle_seconds: 2.0, commands: 1, errors: 0, client_zero_windows: 0, last_frame: 9 }
    expect: []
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
