tests:
  - name: the log of a running node, and a capture beside it
    given:
      node: [{ node: "a:1", origin: observed }]
      sequence:
        - { kind: sync-loop, node: "d:1", peer: "a:1", file: /l }
        - { kind: sync-loop, node: "e:1", peer: "a:1" }
    expect: [{ case: timeline, replica: "e:1" }]
  - name: the limits are the master's, and the troubles of another shard and of last week don't count
    given:
      replica_link: [{ node: "h:2", master: "h:1", status: down }]
      activity: [{ node: "g:1", full_syncs: 50 }, { node: "h:1", full_syncs: 9 }]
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
