tests:
  - name: it reads, it closes itself, QUIT, still open, the bus
    given:
      flow:
        - { kind: resp, client_host: 10.0.0.9, server: "h:1", client_zero_windows: 0, server_bytes: 100000,
            closed_by: server, said_quit: 0, last_frame: 50, stream: 2 }
        - { kind: resp, client_host: 10.0.0.9, server: "h:1", client_zero_windows: 3, server_bytes: 100000,
            closed_by: client, said_quit: 0, last_frame: 50, stream: 3 }
        - { kind: resp, client_host: 10.0.0.9, server: "h:1", client_zero_windows: 3, server_bytes: 100000,
            closed_by: server, said_quit: 1, last_frame: 50, stream: 4 }
        - { kind: resp, client_host: 10.0.0.9, server: "h:1", client_zero_windows: 3, server_bytes: 100000,
            said_quit: 0, last_frame: 50, stream: 5 }
        - { kind: bus, client_host: 10.0.0.9, server: "h:1", client_zero_windows: 3, server_bytes: 100000,
            closed_by: server, said_quit: 0, last_frame: 50, stream: 6 }
    expect: []
  - name: "counters of long-running nodes: one has a limit and disconnects now, one did in the past, one has its log"
    given:
      node: [{ node: "h:1", uptime_seconds: 9000 }, { node: "h:2", uptime_seconds: 9000 },
        { node: "h:3", uptime_seconds: 60 }]
      activity:
        - { node: "h:1", output_limit_disconnections: 50, full_syncs: 0, partial_syncs: 0 }
        - { node: "h:2", output_limit_disconnections: 50, full_syncs: 0, partial_syncs: 0 }
        - { node: "h:3", output_limit_disconnections: 5, full_syncs: 0, partial_syncs: 0 }
      replication: [{ node: "h:1", replicas: 0 }, { node: "h:2", replicas: 0 }, { node: "h:3", replicas: 0 }]
      rate:
        - { node: "h:1", name: client_output_buffer_limit_disconnections, difference: 2 }
        - { node: "h:2", name: expired_keys, difference: 9 }
      output_limit: [{ node: "h:1", kind: normal, hard_bytes: 1048576 },
        { node: "h:1", kind: pubsub, hard_bytes: 33554432 }, { node: "h:3", kind: normal, hard_bytes: 0 }]
      log_event:
        - { node: "h:3", kind: client-buffer-overflow, count: 4, age_seconds: 9, since_start: 1, text: "flags=N" }
        - { node: "h:2", kind: client-buffer-overflow, count: 4, age_seconds: 9, since_start: 0, text: "flags=N" }
    expect: [{ node: "h:3", times: 4, case: null }, { node: "h:1", times: 2, case: limited }]
