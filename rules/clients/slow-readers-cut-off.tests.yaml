tests:
  - name: a subscriber that does much between two messages
    given:
      node: [{ node: "h:1", state: answered }]
      log_event:
        - { node: "h:1", file: "/l", kind: client-buffer-overflow, count: 90, recent_count: 12, age_seconds: 4,
            text: "Client id=6 flags=P omem=1053552" }
    expect: [{ case: subscribers, node: "h:1", times: 12 }]
  - name: a limit that is lower than what clients ask for
    given:
      node: [{ node: "h:1", state: answered }]
      log_event:
        - { node: "h:1", file: "/l", kind: client-buffer-overflow, count: 90, recent_count: 12, age_seconds: 4,
            text: "Client id=6 age=0 flags=N omem=1053552" }
      output_limit: [{ node: "h:1", kind: normal, hard_bytes: 1048576 },
        { node: "h:1", kind: pubsub, hard_bytes: 268435456 }]
    expect: [{ case: null, node: "h:1", pubsub_raised: 1 }]
  - name: yesterday
    given:
      node: [{ node: "h:1", state: answered }]
      log_event:
        - { node: "h:1", file: "/l", kind: client-buffer-overflow, count: 1, age_seconds: 90000,
            text: "Client id=6 flags=P omem=1053552" }
    expect: []
  - name: no log, but the counter
    given:
      counter:
        - { node: "h:1", name: client_output_buffer_limit_disconnections, total: 5, trend: recent, recent: 5 }
        - { node: "h:1", name: syncs, total: 1, trend: recent }
      replication: [{ node: "h:1", replicas: 1 }]
    expect: [{ case: subscribers, times: 5, severity: warning }]
  - name: those were replicas
    given:
      counter:
        - { node: "h:1", name: client_output_buffer_limit_disconnections, total: 5, trend: recent, recent: 5 }
        - { node: "h:1", name: syncs, total: 6, trend: recent }
      replication: [{ node: "h:1", replicas: 1 }]
    expect: []
  - name: one disconnection, and more replicas than syncs, as after CONFIG RESETSTAT
    given:
      counter:
        - { node: "h:1", name: client_output_buffer_limit_disconnections, total: 1, trend: recent, recent: 1 }
        - { node: "h:1", name: syncs, total: 1, trend: recent }
      replication: [{ node: "h:1", replicas: 3 }]
    expect: []
  - name: a subscriber
    given:
      flow:
        - { kind: resp, client_host: 10.0.0.9, server: "h:1", client_zero_windows: 3, server_bytes: 100000,
            closed_by: server, said_quit: 0, last_frame: 50, stream: 2 }
    expect: [{ case: capture, client: 10.0.0.9, server: "h:1", count: 1, who: client }]
  - name: a replica
    given:
      flow:
        - { kind: replication, client_host: 10.0.0.9, server: "h:1", client_zero_windows: 3, server_bytes: 100000,
            closed_by: server, said_quit: 0, last_frame: 50, stream: 2 }
    expect: [{ who: replica }]
  - name: stated in pasted text or a log (client-buffer-overflow)
    given:
      reported_fault:
        - { node: "h:1", kind: client-buffer-overflow, text: x }
        - { node: "h:9", kind: other, text: x }
    expect: [{ case: reported, node: "h:1" }]
  - name: the failures have stopped
    given:
      node: [{ node: "h:1", state: answered, user: default, uptime_seconds: 60 }]
      log_event: [{ node: "h:1", kind: client-buffer-overflow, recent_count: 9, age_seconds: 3, text: flags=N }]
      past_failure: [{ node: "h:1", name: client-buffer-overflow }]
    expect: [{ node: "h:1", severity: warning }]
  - name: the failures have stopped only on another node
    given:
      node: [{ node: "h:1", state: answered, user: default, uptime_seconds: 60 }]
      log_event: [{ node: "h:1", kind: client-buffer-overflow, recent_count: 9, age_seconds: 3, text: flags=N }]
      past_failure: [{ node: "h:2", name: client-buffer-overflow }]
    expect: [{ node: "h:1", severity: null }]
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
      counter:
        - { node: "h:1", name: client_output_buffer_limit_disconnections, total: 50, trend: growing, recent: 2 }
        - { node: "h:2", name: client_output_buffer_limit_disconnections, total: 50, trend: past, recent: 0 }
        - { node: "h:3", name: client_output_buffer_limit_disconnections, total: 5, trend: recent, recent: 5 }
      output_limit: [{ node: "h:1", kind: normal, hard_bytes: 1048576 },
        { node: "h:1", kind: pubsub, hard_bytes: 33554432 }, { node: "h:3", kind: normal, hard_bytes: 0 }]
      log_event:
        - { node: "h:3", kind: client-buffer-overflow, count: 4, age_seconds: 9, since_start: 1, text: "flags=N" }
        - { node: "h:2", kind: client-buffer-overflow, count: 4, age_seconds: 9, since_start: 0, text: "flags=N" }
    expect: [{ node: "h:3", times: 4, case: null }, { node: "h:1", times: 2, case: null }]
  - name: a batch job read all its replies, and was later closed for being idle
    given:
      flow: [{ kind: resp, client_zero_windows: 7, closed_by: server, said_quit: 0, replies: 600, unanswered: 0,
               unasked: 0 }]
    expect: []
