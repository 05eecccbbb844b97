tests:
  - name: a master was made a replica
    given:
      traffic_action:
        - { client: h5, node: "h1:6379", command: REPLICAOF, target: "h9:6379", at: "2026-12-17T17:40:12Z", frame: 20,
            stream: 4 }
      traffic_error:
        - { client: h7, node: "h1:6379", command: SET, code: READONLY, count: 9, first_at: "2026-12-17T17:40:13Z",
            first_frame: 30 }
    expect:
      - { node: "h1:6379", client: h5, typed: "REPLICAOF h9:6379", outcome: writes_refused, count: 9, first_frame: 30 }
  - name: trouble from before, another setting, a refused command, a Sentinel, another node
    given:
      traffic_action:
        - { client: h5, node: "h1:6379", command: CONFIG SET, name: maxmemory, value: 1mb, at: "2026-12-17T17:40:12Z",
            frame: 20 }
        - { client: h5, node: "h2:6379", command: CONFIG SET, name: maxclients, value: "9", at: "2026-12-17T17:40:12Z",
            frame: 21 }
        - { client: h5, node: "h3:6379", command: CONFIG SET, name: maxmemory, value: x, refusal: ERR,
            at: "2026-12-17T17:40:12Z", frame: 22 }
        - { client: h6, node: "h4:6379", command: SLAVEOF, target: "h5:6379", by_sentinel: 1,
            at: "2026-12-17T17:40:12Z", frame: 23 }
        - { client: h5, node: "h6:6379", command: REPLICAOF, name: no one, at: "2026-12-17T17:40:12Z", frame: 24 }
      traffic_error:
        - { client: h7, node: "h1:6379", command: SET, code: OOM, count: 9, first_at: "2026-12-17T17:40:11Z",
            first_frame: 10 }
        - { client: h7, node: "h2:6379", command: SET, code: OOM, count: 9, first_at: "2026-12-17T17:40:13Z",
            first_frame: 30 }
        - { client: h7, node: "h3:6379", command: SET, code: OOM, count: 9, first_at: "2026-12-17T17:40:13Z",
            first_frame: 31 }
        - { client: h7, node: "h4:6379", command: SET, code: READONLY, count: 9, first_at: "2026-12-17T17:40:13Z",
            first_frame: 32 }
        - { client: h7, node: "h6:6379", command: SET, code: READONLY, count: 9, first_at: "2026-12-17T17:40:13Z",
            first_frame: 33 }
    expect: []
  - name: slots were deleted, and another node refuses
    given:
      traffic_action:
        - { client: h5, node: "h1:7001", command: CLUSTER DELSLOTS, at: "2026-12-17T17:40:12Z", frame: 20 }
      traffic_error:
        - { client: h7, node: "h2:7001", command: SET, code: CLUSTERDOWN, count: 2, first_at: "2026-12-17T17:40:13Z",
            first_frame: 30 }
    expect: [{ node: "h1:7001", outcome: cluster_down }]
  - name: a slot was given away on one node only
    given:
      traffic_action:
        - { client: h5, node: "h1:7001", command: CLUSTER SETSLOT, name: node, value: "5", at: "2026-12-17T17:40:12Z",
            frame: 20 }
      redirect:
        - { client: h7, node: "h1:7001", target: "h2:7001", kind: moved, slot: 5, count: 9,
            first_at: "2026-12-17T17:40:13Z", first_frame: 30 }
        - { client: h7, node: "h2:7001", target: "h1:7001", kind: moved, slot: 5, count: 8,
            first_at: "2026-12-17T17:40:13Z", first_frame: 31 }
    expect: [{ typed: CLUSTER SETSLOT node 5, outcome: redirect_loop, count: 17 }]
  - name: all keys were deleted
    given:
      traffic_action:
        - { client: h5, node: "h1:6379", command: FLUSHALL, at: "2026-12-17T17:40:12Z", frame: 20, reads_before: 50,
            misses_before: 2, reads_after: 60, misses_after: 50 }
        - { client: h5, node: "h2:6379", command: FLUSHALL, at: "2026-12-17T17:40:12Z", frame: 20, reads_before: 50,
            misses_before: 20, reads_after: 60, misses_after: 50 }
        - { client: h5, node: "h3:6379", command: FLUSHALL, at: "2026-12-17T17:40:12Z", frame: 20, reads_before: 50,
            misses_before: 2, reads_after: 60, misses_after: 20 }
    expect: [{ case: keys_deleted, node: "h1:6379", outcome: misses, count: 50 }]
  - name: a script ends everybody's connections, once a second; elsewhere the server closes idle ones
    given:
      traffic_action:
        - { client: h5, node: "h1:6379", command: CLIENT KILL, at: "2026-12-17T17:40:12Z", frame: 20 }
        - { client: h5, node: "h1:6379", command: CLIENT KILL, at: "2026-12-17T17:40:13Z", frame: 40 }
        - { client: h5, node: "h2:6379", command: CLIENT KILL, at: "2026-12-17T17:40:12Z", frame: 20 }
      flow:
        - { stream: 1, client_host: h7, server: "h1:6379", closed_by: server, said_quit: 0,
            last_at: "2026-12-17T17:40:12.100000Z", last_frame: 25 }
        - { stream: 2, client_host: h8, server: "h1:6379", closed_by: server, said_quit: 0,
            last_at: "2026-12-17T17:40:13.100000Z", last_frame: 45 }
        - { stream: 3, client_host: h7, server: "h2:6379", closed_by: server, said_quit: 0,
            last_at: "2026-12-17T17:40:22Z", last_frame: 90 }
        - { stream: 4, client_host: h8, server: "h2:6379", closed_by: server, said_quit: 0,
            last_at: "2026-12-17T17:40:23Z", last_frame: 95 }
    expect: [{ case: clients_killed, node: "h1:6379", typed: CLIENT KILL, count: 2 }]
  - name: a pause, a stop, a limit
    given:
      traffic_action:
        - { client: h5, node: "h1:6379", command: CLIENT PAUSE, value: "5000", at: "2026-12-17T17:40:12Z", frame: 20 }
        - { client: h5, node: "h2:6379", command: SHUTDOWN, at: "2026-12-17T17:40:12Z", frame: 21 }
        - { client: h5, node: "h3:6379", command: CONFIG SET, name: maxclients, value: "9", at: "2026-12-17T17:40:12Z",
            frame: 22 }
      slow_request:
        - { client: h7, node: "h1:6379", command: GET, ms: 4000.0, began_at: "2026-12-17T17:40:13Z", request_frame: 30 }
        - { client: h8, node: "h1:6379", command: GET, ms: 4000.0, began_at: "2026-12-17T17:40:13Z", request_frame: 31 }
      traffic_outage: [{ node: "h2:6379", began_at: "2026-12-17T17:40:13Z", was_up: 1, attempts: 7, frame: 40 }]
      traffic_login:
        - { client: h7, node: "h3:6379", outcome: too_many_clients, count: 5, first_at: "2026-12-17T17:40:13Z",
            first_frame: 50 }
    expect:
      - { case: interrupted, node: "h1:6379", typed: CLIENT PAUSE 5000, outcome: clients_wait, count: 2 }
      - { node: "h2:6379", outcome: unreachable }
      - { node: "h3:6379", typed: CONFIG SET maxclients 9 }
  - name: a migration was called off after keys had arrived
    given:
      traffic_action: [{ client: c, node: "h:2", command: CLUSTER SETSLOT, name: stable, value: "5", frame: 90 }]
      traffic_command: [{ node: "h:2", command: RESTORE-ASKING, calls: 30, errors: 0, last_frame: 80 }]
    expect: [{ case: keys_stranded, typed: CLUSTER SETSLOT stable 5, count: 30 }]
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
  - name: one replica is promoted while its master is down, and another after its master has restarted
    given:
      traffic_action:
        - { node: "b:1", command: REPLICAOF, name: no one, seconds: 7 }
        - { node: "d:1", command: REPLICAOF, name: no one, seconds: 7 }
      resync: [{ replica: b, master: "a:1" }, { replica: d, master: "c:1" }]
      traffic_outage: [{ node: "a:1", began_s: 4 }, { node: "c:1", began_s: 4, ended_s: 5 }]
    expect: [{ case: promoted, node: "b:1", old: "a:1" }]
  - name: a permission error of the changed user, and one of another user
    given:
      traffic_action:
        - { node: "h:1", command: ACL SETUSER, user: app, at: "2026-12-17T10:00:01Z" }
        - { node: "h:2", command: ACL SETUSER, user: app, at: "2026-12-17T10:00:01Z" }
      traffic_error:
        - { node: "h:1", code: NOPERM, user: app, count: 9, first_at: "2026-12-17T10:00:02Z" }
        - { node: "h:2", code: NOPERM, user: reports, count: 9, first_at: "2026-12-17T10:00:02Z" }
    expect: [{ node: "h:1", outcome: no_permission }]
  - name: clients time out during a pause
    given:
      traffic_action: [{ node: "h:1", command: CLIENT PAUSE, value: "2500", at: "2026-12-17T10:00:01Z" }]
      flow:
        - { server: "h:1", closed_by: client, unanswered: 2, unanswered_command: SET, last_at: "2026-12-17T10:00:02Z" }
    expect: [{ case: interrupted, outcome: clients_wait, count: 2 }]
