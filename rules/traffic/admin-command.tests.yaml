tests:
  - name: after a pause only one client waits long; a node that was shut down is back at once, or was never up
    given:
      traffic_action:
        - { node: "h:1", at: "2026-12-17T10:00:01Z", command: CLIENT PAUSE, value: "5000" }
        - { node: "h:2", at: "2026-12-17T10:00:01Z", command: SHUTDOWN }
        - { node: "h:3", at: "2026-12-17T10:00:01Z", command: SHUTDOWN }
      slow_request:
        - { node: "h:1", began_at: "2026-12-17T10:00:02Z", command: GET, ms: 900.0 }
        - { node: "h:1", began_at: "2026-12-17T10:00:02Z", command: GET, ms: 20.0, request_frame: 2 }
        - { node: "h:1", began_at: "2026-12-17T10:00:02Z", command: CLIENT PAUSE, ms: 900.0, request_frame: 3 }
      traffic_outage:
        - { node: "h:2", began_at: "2026-12-17T10:00:02Z", attempts: 5, was_up: 1, ended_at: "2026-12-17T10:00:03Z",
            requests: 0 }
        - { node: "h:3", began_at: "2026-12-17T10:00:02Z", attempts: 5, was_up: 0 }
    expect: []
  - name: a client is redirected both ways, but not in a loop
    given:
      traffic_action: [{ node: "h:1", command: CLUSTER SETSLOT, name: node, at: "2026-12-17T10:00:01Z" }]
      redirect:
        - { node: "h:1", client: c, kind: moved, count: 9, first_at: "2026-12-17T10:00:02Z", target: "h:2", slot: 1 }
        - { node: "h:2", client: d, kind: moved, count: 9, first_at: "2026-12-17T10:00:02Z", target: "h:1", slot: 1 }
        - { node: "h:3", client: c, kind: moved, count: 9, first_at: "2026-12-17T10:00:02Z", target: "h:1", slot: 1 }
        - { node: "h:2", client: c, kind: moved, count: 9, first_at: "2026-12-17T10:00:02Z", target: "h:3", slot: 1 }
        - { node: "h:1", client: c, kind: moved, count: 9, first_at: "2026-12-17T10:00:02Z", target: "h:2", slot: 2 }
        - { node: "h:2", client: c, kind: ask, count: 9, first_at: "2026-12-17T10:00:02Z", target: "h:1", slot: 2 }
        - { node: "h:1", client: c, kind: moved, count: 9, first_at: "2026-12-17T10:00:02Z", target: "h:2", slot: 3 }
        - { node: "h:2", client: c, kind: moved, count: 1, first_at: "2026-12-17T10:00:02Z", target: "h:1", slot: 3 }
        - { node: "h:1", client: c, kind: moved, count: 9, first_at: "2026-12-17T10:00:02Z", target: "h:2", slot: 4,
            first_frame: 10, last_frame: 20 }
        - { node: "h:2", client: c, kind: moved, count: 9, first_at: "2026-12-17T10:00:02Z", target: "h:1", slot: 4,
            first_frame: 30, last_frame: 40 }
    expect: []
  - name: the last change of this setting on this node before the errors is the cause
    given:
      traffic_action:
        - { node: "h:1", command: CONFIG SET, name: maxmemory, at: "2026-12-17T10:00:01Z", value: "9gb", frame: 1 }
        - { node: "h:1", command: CONFIG SET, name: maxmemory, at: "2026-12-17T10:00:01Z", value: "1mb", frame: 2 }
        - { node: "h:1", command: CONFIG SET, name: maxmemory, at: "2026-12-17T10:00:01Z", value: x, frame: 3,
            refusal: ERR }
        - { node: "h:1", command: CONFIG SET, name: hz, at: "2026-12-17T10:00:01Z", frame: 4 }
        - { node: "h:2", command: CONFIG SET, name: maxmemory, at: "2026-12-17T10:00:01Z", frame: 5 }
        - { node: "h:1", command: CONFIG SET, name: maxmemory, at: "2026-12-17T10:00:09Z", value: "8gb", frame: 90 }
      traffic_error: [{ node: "h:1", code: OOM, count: 9, first_at: "2026-12-17T10:00:05Z" }]
    expect: [{ typed: CONFIG SET maxmemory 1mb }]
  - name: a master is forgotten, and named by its address
    given:
      traffic_action:
        - { node: "h:1", command: CLUSTER FORGET, subject_id: bb, at: "2026-12-17T10:00:01Z", frame: 1 }
        - { node: "h:1", command: BGSAVE, at: "2026-12-17T10:00:01Z", frame: 2 }
      bus_node: [{ node: "h:1", id: aa }, { node: "h:2", id: bb }]
      traffic_error: [{ node: "h:1", code: CLUSTERDOWN, count: 9, first_at: "2026-12-17T10:00:05Z" }]
    expect: [{ typed: "CLUSTER FORGET h:2" }]
  - name: reads miss after a command that deletes nothing, after a failover by Sentinel, or on a quiet node
    given:
      traffic_action:
        - { reads_before: 50, misses_before: 0, reads_after: 50, misses_after: 50, command: FLUSHALL, refusal: NOPERM }
        - { reads_before: 50, misses_before: 0, reads_after: 50, misses_after: 50, command: REPLICAOF, name: no one }
        - { reads_before: 50, misses_before: 0, reads_after: 50, misses_after: 50, command: REPLICAOF, by_sentinel: 1 }
        - { reads_before: 3, misses_before: 0, reads_after: 50, misses_after: 50, command: FLUSHDB }
        - { reads_before: 50, misses_before: 0, reads_after: 50, misses_after: 50, command: CLUSTER RESET }
    expect: []
  - name: CLIENT KILL closes one connection; others end by QUIT, by their client, earlier or elsewhere
    given:
      traffic_action: [{ node: "h:1", client: adm, command: CLIENT KILL, frame: 20 }]
      flow:
        - { server: "h:1", client_host: c, closed_by: server, said_quit: 0, last_frame: 25, stream: 1 }
        - { server: "h:1", client_host: c, closed_by: server, said_quit: 1, last_frame: 25, stream: 2 }
        - { server: "h:1", client_host: c, closed_by: client, said_quit: 0, last_frame: 25, stream: 3 }
        - { server: "h:1", client_host: c, closed_by: server, said_quit: 0, last_frame: 10, stream: 4 }
        - { server: "h:2", client_host: c, closed_by: server, said_quit: 0, last_frame: 25, stream: 5 }
        - { server: "h:1", client_host: adm, closed_by: server, said_quit: 0, last_frame: 25, stream: 6 }
    expect: []
  - name: connections end after a refused CLIENT KILL and a SHUTDOWN
    given:
      traffic_action:
        - { node: "h:1", client: adm, command: CLIENT KILL, refusal: NOPERM, frame: 20 }
        - { node: "h:1", client: adm, command: SHUTDOWN, frame: 21 }
      flow:
        - { server: "h:1", client_host: c, closed_by: server, said_quit: 0, last_frame: 25, stream: 1 }
        - { server: "h:1", client_host: c, closed_by: server, said_quit: 0, last_frame: 25, stream: 2 }
    expect: []
  - name: a migration is called off on several nodes, and keys stay on one of them only
    given:
      traffic_action:
        - { node: "h:1", command: CLUSTER SETSLOT, name: stable, frame: 90 }
        - { node: "h:2", command: CLUSTER SETSLOT, name: stable, frame: 90 }
        - { node: "h:3", command: CLUSTER SETSLOT, name: stable, frame: 90 }
        - { node: "h:4", command: CLUSTER SETSLOT, name: stable, frame: 90 }
        - { node: "h:5", command: CLUSTER SETSLOT, name: stable, frame: 90 }
        - { node: "h:6", command: CLUSTER SETSLOT, name: stable, frame: 90, refusal: ERR }
        - { node: "h:6", command: CLUSTER SETSLOT, name: importing, frame: 90 }
        - { node: "h:7", command: CLUSTER SETSLOT, name: stable, frame: 90 }
      traffic_command:
        - { node: "h:1", command: RESTORE-ASKING, calls: 9, errors: 0, last_frame: 80 }
        - { node: "h:2", command: GET, calls: 9, errors: 0, last_frame: 80 }
        - { node: "h:3", command: RESTORE-ASKING, calls: 9, errors: 9, last_frame: 80 }
        - { node: "h:4", command: RESTORE-ASKING, calls: 9, errors: 0, last_frame: 99 }
        - { node: "h:5", command: RESTORE-ASKING, calls: 9, errors: 0, last_frame: 80 }
        - { node: "h:5", command: MIGRATE, calls: 9, errors: 0, last_frame: 80 }
        - { node: "h:6", command: RESTORE-ASKING, calls: 9, errors: 0, last_frame: 80 }
        - { node: "h:7", command: RESTORE-ASKING, calls: 1, errors: 0, last_frame: 80 }
    expect: [{ node: "h:1", case: keys_stranded }]
  - name: the slot was assigned after all
    given:
      traffic_action:
        - { node: "h:1", command: CLUSTER SETSLOT, name: stable, frame: 90 }
        - { node: "h:1", command: CLUSTER SETSLOT, name: node, frame: 95 }
      traffic_command: [{ node: "h:1", command: RESTORE-ASKING, calls: 9, errors: 0, last_frame: 80 }]
    expect: []
  - name: an outage follows commands that were over, refused or harmless; elsewhere a new port explains one
    given:
      traffic_action:
        - { client: c, node: "h:1", at: "2026-12-17T10:00:01Z", command: DEBUG }
        - { client: c, node: "h:1", at: "2026-12-17T10:00:01Z", command: SHUTDOWN, refusal: NOPERM }
        - { client: c, node: "h:1", at: "2026-12-17T10:00:01Z", command: CONFIG SET, name: hz }
        - { client: c, node: "h:1", at: "2026-12-17T10:00:01Z", command: CLIENT PAUSE, value: "9000" }
        - { client: c, node: "h:1", at: "2026-12-17T10:00:09Z", command: SHUTDOWN }
        - { client: c, node: "h:2", at: "2026-12-17T10:00:01Z", command: CONFIG SET, name: port }
        - { client: c, node: "h:3", at: "2026-12-17T10:00:01Z", command: SHUTDOWN }
      traffic_command:
        - { client: c, node: "h:1", command: DEBUG, calls: 1, replies: 1, max_us: 80.0 }
        - { client: c, node: "h:2", command: CONFIG SET, calls: 1, replies: 1, max_us: 80.0 }
        - { client: c, node: "h:3", command: SHUTDOWN, calls: 1, replies: 0 }
      traffic_outage:
        - { node: "h:1", began_at: "2026-12-17T10:00:02Z", attempts: 5, was_up: 1 }
        - { node: "h:2", began_at: "2026-12-17T10:00:02Z", attempts: 5, was_up: 1 }
        - { node: "h:3", began_at: "2026-12-17T10:00:02Z", attempts: 5, was_up: 1 }
    expect: [{ node: "h:2", count: 5 }, { node: "h:3", count: 5 }]
  - name: one write is refused after a handover
    given:
      traffic_action: [{ node: "h:1", command: FAILOVER, at: "2026-12-17T10:00:01Z" }]
      traffic_error: [{ node: "h:1", code: READONLY, count: 1, first_at: "2026-12-17T10:00:02Z" }]
    expect: []
