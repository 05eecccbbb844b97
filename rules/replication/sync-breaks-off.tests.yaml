tests:
  - name: hash fields that expire, and dual-channel replication
    given:
      replica_link: [{ node: "h:4", master: "h:1", status: down }]
      log_event:
        - { node: "h:1", file: /l, kind: rdb-version-too-old, recent_count: 7, age_seconds: 2, text: x }
        - { node: "h:4", file: /m, kind: sync-timeout, recent_count: 2, age_seconds: 2, text: y }
    expect: [{ replica: "h:4", logged_by: "h:1", case: old_format }]
  - name: the master's buffer overflows for one of two disconnected replicas
    given:
      replica_link: [{ node: "h:4", master: "h:1", status: down }, { node: "g:4", master: "h:1", status: down }]
      connection_attempt: [{ origin: "h:4", result: cut_off }, { origin: "g:4", result: down }]
      log_event: [{ node: "h:1", file: /l, kind: replica-buffer-overflow, recent_count: 3, age_seconds: 9, text: x }]
    expect: [{ replica: "h:4", case: buffer }]
  - name: a timeout counts unless it names a connected replica, or precedes the replica's start
    given:
      replica_link:
        - { node: "a:2", master: "a:1", status: down }
        - { node: "a:3", master: "a:1", status: up }
        - { node: "b:2", master: "b:1", status: down }
        - { node: "c:2", master: "c:1", status: down }
        - { node: "d:2", master: "d:1", status: down }
      node:
        - { node: "b:2", uptime_seconds: 20 }
        - { node: "c:2", uptime_seconds: 9000 }
        - { node: "d:2", uptime_seconds: 20 }
      log_event:
        - { node: "a:1", kind: replica-timeout, recent_count: 2, age_seconds: 120, text: "timedout replica: a:3" }
        - { node: "b:1", kind: replica-timeout, recent_count: 2, age_seconds: 120, text: "timedout replica: b:2" }
        - { node: "c:1", kind: replica-timeout, recent_count: 2, age_seconds: 120, text: "timedout replica: c:2" }
        - { node: "d:1", kind: fork-failed, recent_count: 2, age_seconds: 120, text: x }
    expect: [{ replica: "c:2", case: timeout }, { replica: "d:2", case: fork }]
  - name: the link is up, it happened once, long ago, or elsewhere
    given:
      replica_link: [{ node: "h:4", master: "h:1", status: up }, { node: "h:5", master: "h:2", status: down }]
      log_event:
        - { node: "h:1", file: /l, kind: replica-buffer-overflow, recent_count: 9, age_seconds: 9, text: x }
        - { node: "h:2", file: /l, kind: fork-failed, recent_count: 1, age_seconds: 9, text: x }
        - { node: "h:2", file: /l, kind: sync-timeout, recent_count: 9, age_seconds: 900, text: x }
        - { node: "h:5", file: /l, kind: fork-failed, recent_count: 9, age_seconds: 9, text: x }
    expect: []
  - name: each shard has another reason
    given:
      replica_link:
        - { node: "a:2", master: "a:1", status: down }
        - { node: "b:2", master: "b:1", status: down }
        - { node: "c:2", master: "c:1", status: down }
        - { node: "d:2", master: "d:1", status: down }
      log_event:
        - { node: "a:2", kind: disk-full, recent_count: 3, age_seconds: 9 }
        - { node: "b:1", kind: disk-full, recent_count: 3, age_seconds: 9 }
        - { node: "c:1", kind: fork-failed, recent_count: 3, age_seconds: 9 }
        - { node: "d:2", kind: sync-timeout, recent_count: 3, age_seconds: 9 }
    expect: [{ case: replica_disk }, { case: master_disk }, { case: fork }, { case: timeout }]
  - name: in a capture, killed in the middle
    given:
      resync:
        - { replica: d, replica_port: 7004, master: "a:7001", answer: full, transfer_finished: 0, transfer_seen: 5000,
            transfer_bytes: 90000, closed_by_master: 1, frame: 9, stream: 1 }
      flow: [{ stream: 1, holes: 0, one_sided: 0 }]
    expect: [{ case: capture, replica: "d:7004", master: "a:7001", count: 1, seen: 5000, announced: 90000 }]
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
