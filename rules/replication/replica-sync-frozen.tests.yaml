tests:
  - name: no byte for 40 seconds
    given:
      replication: [{ node: "h:9004", syncing: 1, sync_silent_seconds: 40, sync_left_bytes: 1000 }]
      replica_link:
        - { node: "h:9004", master: "h:9001", status: down }
        - { node: "h:9005", master: "h:9002", status: up }
    expect: [{ replica: "h:9004", silent_seconds: 40 }]
  - name: bytes come
    given:
      replication: [{ node: "h:9004", syncing: 1, sync_silent_seconds: 0, sync_left_bytes: 1000 }]
      replica_link: [{ node: "h:9004", master: "h:9001", status: down }]
    expect: []
  - name: no sync
    given:
      replication: [{ node: "h:9004", syncing: 0, sync_silent_seconds: 40 }]
      replica_link: [{ node: "h:9004", master: "h:9001", status: up }]
    expect: []
  - name: one waits for its first sync; others have had one, have just got it, or have nothing to wait for
    given:
      node:
      - { node: m, keys: 100 }
      - { node: empty, keys: 0 }
      - { node: a, uptime_seconds: 90 }
      - { node: b, uptime_seconds: 90 }
      - { node: c, uptime_seconds: 90 }
      - { node: d, uptime_seconds: 90 }
      replica_link:
        - { node: a, master: m, never_connected: 1, attached_state: wait_bgsave }
        - { node: b, master: m, never_connected: 0, attached_state: wait_bgsave }
        - { node: c, master: m, never_connected: 1, attached_state: online }
        - { node: d, master: empty, never_connected: 1, attached_state: wait_bgsave }
    expect: [{ case: first_sync, replica: a }]
  - name: the transfer ended 40 seconds ago, and the replica is still loading the RDB file
    given:
      replication: [{ node: "h:2", syncing: 1, sync_silent_seconds: 40, sync_left_bytes: 0 }]
      replica_link: [{ node: "h:2", master: "h:1", status: down }]
      server_status: [{ node: "h:2", loading: 1 }]
    expect: []
  - name: a replica was restarted a few seconds ago
    given:
      node: [{ node: m, keys: 100 }, { node: a, uptime_seconds: 4 }]
      replica_link: [{ node: a, master: m, never_connected: 1, attached_state: wait_bgsave }]
    expect: []
