tests:
  - name: twenty in ten minutes
    given:
      replica_link: [{ node: "h:9004", master: "h:9001", status: down, down_seconds: 50 }]
      activity: [{ node: "h:9001", full_syncs: 20 }]
      counter: [{ node: "h:9001", name: sync_full, total: 20, trend: recent, recent: 20 }]
      process: [{ node: "h:9001", uptime_seconds: 600 }]
    expect: [{ replica: "h:9004", full_syncs: 20, tunable: null }]
  - name: the master has counted an overflow
    given:
      replica_link: [{ node: "h:9004", master: "h:9001", status: down, down_seconds: 50 }]
      activity: [{ node: "h:9001", full_syncs: 20, output_limit_disconnections: 19 }]
      counter: [{ node: "h:9001", name: sync_full, total: 20, trend: recent, recent: 20 }]
      process: [{ node: "h:9001", uptime_seconds: 600 }]
    expect: [{ tunable: "h:9001" }]
  - name: in a short outage, many syncs during the scan are a loop, but one for each replica is not
    given:
      replica_link:
        - { node: "h:2", master: "h:1", status: down, down_seconds: 1 }
        - { node: "g:2", master: "g:1", status: down, down_seconds: 1 }
        - { node: "g:3", master: "g:1", status: up }
        - { node: "g:4", master: "g:1", status: up }
      activity: [{ node: "h:1", full_syncs: 500 }, { node: "g:1", full_syncs: 500 }]
      counter:
        - { node: "h:1", name: sync_full, total: 500, trend: growing, increase: 3, recent: 3 }
        - { node: "g:1", name: sync_full, total: 500, trend: growing, increase: 3, recent: 3 }
      process: [{ node: "h:1", uptime_seconds: 30000000 }, { node: "g:1", uptime_seconds: 30000000 }]
    expect: [{ replica: "h:2" }]
  - name: a replica is in its handshake, and its buffer overflowed repeatedly just now, once, or a while ago
    given:
      replica_link:
        - { node: "h:2", master: "h:1", status: down }
        - { node: "h:3", master: "h:1", status: down }
        - { node: "h:4", master: "h:1", status: down }
        - { node: "h:5", master: "h:1", status: down }
      activity: [{ node: "h:1", full_syncs: 3 }]
      process: [{ node: "h:1", uptime_seconds: 600 }]
      connection_attempt:
        - { origin: "h:2", result: cut_off, count: 3, age_seconds: 1 }
        - { origin: "h:3", result: cut_off, count: 1, age_seconds: 1 }
        - { origin: "h:4", result: cut_off, count: 3, age_seconds: 90 }
        - { origin: "h:5", result: unresponsive, count: 3, age_seconds: 1 }
    expect: [{ replica: "h:2" }]
  - name: the first one is running
    given:
      replica_link: [{ node: "h:9004", master: "h:9001", status: down, down_seconds: 50 }]
      activity: [{ node: "h:9001", full_syncs: 1 }]
      counter: [{ node: "h:9001", name: sync_full, total: 1, trend: recent, recent: 1 }]
      process: [{ node: "h:9001", uptime_seconds: 60 }]
    expect: []
  - name: twenty in a year
    given:
      replica_link: [{ node: "h:9004", master: "h:9001", status: down, down_seconds: 50 }]
      activity: [{ node: "h:9001", full_syncs: 20 }]
      counter: [{ node: "h:9001", name: sync_full, total: 20, trend: past, recent: 0 }]
      process: [{ node: "h:9001", uptime_seconds: 30000000 }]
    expect: []
  - name: the links are up
    given:
      replica_link: [{ node: "h:9004", master: "h:9001", status: up }]
      activity: [{ node: "h:9001", full_syncs: 20 }]
      counter: [{ node: "h:9001", name: sync_full, total: 20, trend: recent, recent: 20 }]
      process: [{ node: "h:9001", uptime_seconds: 600 }]
    expect: []
  - name: the replica can't write the RDB, so no buffer is changed
    given:
      replica_link: [{ node: "h:2", master: "h:1", status: down, down_seconds: 50 }]
      activity: [{ node: "h:1", full_syncs: 9, output_limit_disconnections: 1 }]
      counter: [{ node: "h:1", name: sync_full, total: 9, trend: recent, recent: 9 }]
      process: [{ node: "h:1", uptime_seconds: 60 }]
      broken_connection: [{ origin: "h:2", target: "h:1", purpose: replication, result: no_room }]
    expect: [{ replica: "h:2", tunable: null }]
  - name: the replica's disk is full, so no buffer is changed
    given:
      replica_link: [{ node: "h:2", master: "h:1", status: down, down_seconds: 50 }]
      activity: [{ node: "h:1", full_syncs: 9, output_limit_disconnections: 1 }]
      counter: [{ node: "h:1", name: sync_full, total: 9, trend: recent, recent: 9 }]
      process: [{ node: "h:1", uptime_seconds: 60 }]
      broken_connection: [{ origin: "h:2", target: "h:1", result: no_room }]
    expect: [{ replica: "h:2", tunable: null }]
  - name: in a capture, and in a log that is all there is
    given:
      sequence:
        - { kind: sync-loop, node: "d:1", peer: "a:1", count: 2, first_frame: 9, reason: dropped }
        - { kind: sync-loop, node: "e:1", peer: "a:1", count: 3, file: /l, reason: timeout }
        - { kind: empty-copy, node: "f:1", peer: "a:1" }
    expect:
      - { case: timeline, replica: "d:1", master: "a:1", count: 2, first_frame: 9, tunable: null }
      - { case: timeline, replica: "e:1", impatient: "a:1" }
  - name: stated in pasted text or a log (replica-buffer-overflow)
    given:
      reported_fault:
        - { node: "h:1", kind: replica-buffer-overflow, text: x }
        - { node: "h:9", kind: other, text: x }
    expect: [{ case: reported, node: "h:1" }]
  - name: a full sync after each requested failover
    given:
      replica_link: [{ node: "h:2", master: "h:1", status: down, down_seconds: 50 }]
      activity: [{ node: "h:1", full_syncs: 6 }]
      counter: [{ node: "h:1", name: sync_full, total: 6, trend: recent, recent: 6 }]
      process: [{ node: "h:1", uptime_seconds: 600 }]
      maintenance: [{ node: "h:1", failovers: 5 }, { node: "h:2", failovers: 0 }]
    expect: []
  - name: the log of a running node, and a capture beside it
    given:
      node: [{ node: "a:1", origin: observed }]
      sequence:
        - { kind: sync-loop, node: "d:1", peer: "a:1", file: /l }
        - { kind: sync-loop, node: "e:1", peer: "a:1" }
    expect: [{ case: timeline, replica: "e:1" }]
  - name: the limits are the master's, and the troubles of another shard and of last week don't count
    given:
      replica_link: [{ node: "h:2", master: "h:1", status: down, down_seconds: 50 }]
      activity: [{ node: "g:1", full_syncs: 50 }, { node: "h:1", full_syncs: 9 }]
      counter: [{ node: "h:1", name: sync_full, total: 9, trend: recent, recent: 9 }]
      process: [{ node: "g:1", uptime_seconds: 70 }, { node: "h:1", uptime_seconds: 60 }]
      output_limit:
        - { node: "h:1", kind: pubsub, hard_bytes: 32 }
        - { node: "h:1", kind: replica, hard_bytes: 256 }
        - { node: "h:2", kind: replica, hard_bytes: 512 }
      memory: [{ node: "h:1", dataset_bytes: 900 }, { node: "h:2", dataset_bytes: 0 }]
      broken_connection:
        - { origin: "h:2", target: "h:1", result: down }
        - { origin: "h:3", target: "h:1", result: cut_off }
        - { origin: "g:2", target: "g:1", result: no_room }
      log_event:
        - { node: "g:2", kind: disk-full, age_seconds: 1 }
        - { node: "h:1", kind: fork-failed, age_seconds: 600000 }
        - { node: "h:1", kind: full-sync, age_seconds: 1 }
    expect: [{ replica: "h:2", how: repeats, tunable: "h:1", limit_bytes: 256, dataset_bytes: 900 }]
  - name: five syncs have succeeded, and the replica has just been restarted again
    given:
      replica_link: [{ node: "h:2", master: "h:1", status: down, never_connected: 1 }]
      activity: [{ node: "h:1", full_syncs: 6 }]
      process: [{ node: "h:1", uptime_seconds: 300 }]
      counter: [{ node: "h:1", name: sync_full, total: 6, trend: recent, recent: 6 }]
      node: [{ node: "h:2", uptime_seconds: 4, keys: 0 }]
    expect: []
  - name: five syncs have succeeded, and the sixth takes long
    given:
      replica_link: [{ node: "h:2", master: "h:1", status: down, down_seconds: 90 }]
      activity: [{ node: "h:1", full_syncs: 6 }]
      process: [{ node: "h:1", uptime_seconds: 300 }]
      counter: [{ node: "h:1", name: sync_full, total: 6, trend: recent, recent: 6 }]
      client: [{ node: "h:1", command: psync, age_seconds: 89 }]
    expect: []
  - name: five syncs have succeeded, and the replica is loading the sixth
    given:
      replica_link: [{ node: "h:2", master: "h:1", status: down, down_seconds: 90 }]
      activity: [{ node: "h:1", full_syncs: 6 }]
      process: [{ node: "h:1", uptime_seconds: 300 }]
      counter: [{ node: "h:1", name: sync_full, total: 6, trend: recent, recent: 6 }]
      server_status: [{ node: "h:2", loading: 1 }]
    expect: []
  - name: an old master starts another attempt during the scan
    given:
      replica_link: [{ node: "h:2", master: "h:1", status: down, down_seconds: 90 }]
      activity: [{ node: "h:1", full_syncs: 6 }]
      process: [{ node: "h:1", uptime_seconds: 300 }]
      counter: [{ node: "h:1", name: sync_full, total: 6, trend: growing, recent: 1 }]
      client: [{ node: "h:1", command: psync, age_seconds: 1 }, { node: "h:1", command: replconf, age_seconds: 90 }]
    expect: [{ replica: "h:2", how: repeats }]
  - name: an old master without a log, whose replica has just begun another attempt
    given:
      replica_link: [{ node: "h:2", master: "h:1", status: down, down_seconds: 900, attached_state: wait_bgsave }]
      counter: [{ node: "h:1", name: sync_full, total: 80, trend: past, recent: 0 }]
      client: [{ node: "h:1", command: psync, age_seconds: 20 }, { node: "h:1", command: replconf, age_seconds: 90000 }]
    expect: [{ case: undated, replica: "h:2", sync_seconds: 20 }]
  - name: an old master without a log, whose replica is still in its first attempt
    given:
      replica_link: [{ node: "h:2", master: "h:1", status: down, down_seconds: 900, attached_state: wait_bgsave }]
      counter: [{ node: "h:1", name: sync_full, total: 80, trend: past, recent: 0 }]
      client: [{ node: "h:1", command: psync, age_seconds: 899 }]
    expect: []
  - name: the log of an old master shows no recent syncs
    given:
      replica_link: [{ node: "h:2", master: "h:1", status: down, down_seconds: 900, attached_state: wait_bgsave }]
      counter: [{ node: "h:1", name: sync_full, total: 80, trend: past, recent: 0 }]
      client: [{ node: "h:1", command: psync, age_seconds: 20 }]
      server_log: [{ node: "h:1", file: /l }]
    expect: []
  - name: six syncs have succeeded, and REPLICAOF has started the seventh
    given:
      replica_link: [{ node: "h:2", master: "h:1", status: down, never_connected: 1, attached_state: wait_bgsave }]
      client: [{ node: "h:1", command: psync, age_seconds: 2 }]
      activity: [{ node: "h:1", full_syncs: 7 }]
      process: [{ node: "h:1", uptime_seconds: 300 }]
      counter: [{ node: "h:1", name: sync_full, total: 7, trend: recent, recent: 7 }]
      node: [{ node: "h:1", uptime_seconds: 300 }, { node: "h:2", uptime_seconds: 300, keys: 90 }]
      command_stat: [{ node: "h:2", command: replicaof, calls: 14 }]
    expect: []
  - name: a new replica is still empty after seven syncs
    given:
      replica_link: [{ node: "h:2", master: "h:1", status: down, never_connected: 1, attached_state: wait_bgsave }]
      client: [{ node: "h:1", command: psync, age_seconds: 2 }]
      activity: [{ node: "h:1", full_syncs: 7 }]
      process: [{ node: "h:1", uptime_seconds: 300 }]
      counter: [{ node: "h:1", name: sync_full, total: 7, trend: recent, recent: 7 }]
      node: [{ node: "h:2", uptime_seconds: 50, keys: 0 }]
    expect: [{ replica: "h:2", how: repeats }]
  - name: a new replica of an old master is still empty after five minutes
    given:
      replica_link: [{ node: "h:2", master: "h:1", status: down, never_connected: 1, attached_state: wait_bgsave }]
      client: [{ node: "h:1", command: psync, age_seconds: 2 }]
      counter: [{ node: "h:1", name: sync_full, total: 80, trend: past, recent: 0 }]
      node: [{ node: "h:2", uptime_seconds: 300, keys: 0 }]
    expect: [{ case: undated, down_seconds: 300 }]
  - name: a spare node has just become the replica of an old master
    given:
      replica_link: [{ node: "h:2", master: "h:1", status: down, never_connected: 1, attached_state: wait_bgsave }]
      client: [{ node: "h:1", command: psync, age_seconds: 2 }]
      counter: [{ node: "h:1", name: sync_full, total: 80, trend: past, recent: 0 }]
      node: [{ node: "h:2", uptime_seconds: 300, keys: 0 }]
      command_stat: [{ node: "h:2", command: "cluster|replicate", calls: 1 }]
    expect: []
  - name: in a capture, killed in the middle
    given:
      resync:
        - { replica: d, replica_port: 7004, master: "a:7001", answer: full, transfer_finished: 0, transfer_seen: 5000,
            transfer_bytes: 90000, closed_by_master: 1, frame: 9, stream: 1 }
      flow: [{ stream: 1, holes: 0, one_sided: 0 }]
    expect: [{ case: interrupted, replica: "d:7004", master: "a:7001", count: 1, seen: 5000, announced: 90000 }]
  - name: in a capture, complete, still running, a gap, one direction
    given:
      resync:
        - { replica: d, replica_port: 7004, master: "a:7001", answer: full, transfer_finished: 1, transfer_seen: 5000,
            frame: 9, stream: 1 }
        - { replica: d, replica_port: 7005, master: "a:7001", answer: full, transfer_seen: 5000, frame: 9, stream: 2 }
        - { replica: d, replica_port: 7006, master: "a:7001", answer: full, transfer_finished: 0, transfer_seen: 5000,
            frame: 9, stream: 3 }
        - { replica: d, replica_port: 7007, master: "a:7001", answer: full, transfer_finished: 0, transfer_seen: 5000,
            frame: 9, stream: 4 }
        - { replica: d, replica_port: 7008, master: "a:7001", answer: partial, transfer_finished: 0, transfer_seen: 0,
            frame: 9, stream: 1 }
      flow:
        - { stream: 1, holes: 0, one_sided: 0 }
        - { stream: 2, holes: 0, one_sided: 0 }
        - { stream: 3, holes: 1, one_sided: 0 }
        - { stream: 4, holes: 0, one_sided: 1 }
    expect: []
  - name: the masters have logged why the syncs fail
    given:
      replica_link:
        - { node: "a:2", master: "a:1", status: down, down_seconds: 50 }
        - { node: "b:2", master: "b:1", status: down, down_seconds: 50 }
        - { node: "c:2", master: "c:1", status: down, down_seconds: 50 }
        - { node: "d:2", master: "d:1", status: down, down_seconds: 50 }
      activity: [{ node: "a:1" }, { node: "b:1" }, { node: "c:1" }, { node: "d:1" }]
      process: [{ node: "a:1" }, { node: "b:1" }, { node: "c:1" }, { node: "d:1" }]
      counter:
        - { node: "a:1", name: sync_full, total: 2, trend: recent, recent: 2 }
        - { node: "b:1", name: sync_full, total: 2, trend: recent, recent: 2 }
        - { node: "c:1", name: sync_full, total: 2, trend: recent, recent: 2 }
        - { node: "d:1", name: sync_full, total: 2, trend: recent, recent: 2 }
      log_event:
        - { node: "a:1", kind: rdb-version-too-old, text: x, recent_count: 2, age_seconds: 1 }
        - { node: "b:1", kind: disk-full, text: x, recent_count: 2, age_seconds: 1 }
        - { node: "c:1", kind: fork-failed, text: x, recent_count: 2, age_seconds: 1 }
        - { node: "d:1", kind: replica-timeout, text: "timedout replica (full sync)", recent_count: 2, age_seconds: 1 }
    expect:
      - { replica: "a:2", case: old_format, tunable: null }
      - { replica: "b:2", case: master_disk }
      - { replica: "c:2", case: fork }
      - { replica: "d:2", case: timeout }
  - name: a full disk does not stop a diskless sync
    given:
      replica_link: [{ node: "a:2", master: "a:1", status: down, down_seconds: 50 }]
      activity: [{ node: "a:1" }]
      process: [{ node: "a:1" }]
      counter: [{ node: "a:1", name: sync_full, total: 2, trend: recent, recent: 2 }]
      config: [{ node: "a:1", name: repl-diskless-sync, value: "yes", origin: live }]
      log_event: [{ node: "a:1", kind: disk-full, text: x, recent_count: 2, age_seconds: 1 }]
    expect: []
