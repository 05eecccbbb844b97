tests:
  - name: little data, and buffers for replicas that stay
    given:
      node: [{ node: "h:1", state: answered, role: master, cluster_enabled: 0, keys: 70, uptime_seconds: 90000 }]
      memory: [{ node: "h:1", peak_bytes: 10400000, used_bytes: 8400000, dataset_bytes: 290000 }]
      command_stat: [{ node: "h:1", command: flushall, calls: 1 }]
    expect: [{ node: "h:1", how: flushed }]
  - name: emptied before it was filled
    given:
      node: [{ node: "h:1", state: answered, role: master, cluster_enabled: 0, keys: 70000, uptime_seconds: 90000 }]
      memory: [{ node: "h:1", peak_bytes: 10400000, used_bytes: 8400000, dataset_bytes: 7000000 }]
      command_stat: [{ node: "h:1", command: flushall, calls: 1 }]
    expect: []
  - name: tests empty their server all the time
    given:
      node: [{ node: "h:1", state: answered, role: master, cluster_enabled: 0, keys: 160, uptime_seconds: 90000 }]
      memory: [{ node: "h:1", peak_bytes: 90000000, used_bytes: 1500000 }]
      command_stat: [{ node: "h:1", command: flushall, calls: 500 }]
    expect: []
  - name: flushed by mistake
    given:
      shard:
        - { master: "h:1", slot_count: 5461 }
        - { master: "h:2", slot_count: 5461 }
        - { master: "h:3", slot_count: 5462 }
      node:
        - { node: "h:1", state: answered, keys: 0, uptime_seconds: 900 }
        - { node: "h:2", state: answered, keys: 5000, uptime_seconds: 900 }
        - { node: "h:3", state: answered, keys: 5010, uptime_seconds: 900 }
      command_stat: [{ node: "h:1", command: flushall, calls: 1 }]
      collection: [{ node: "h:2", collector: INFO, status: ok }, { node: "h:3", collector: INFO, status: ok }]
    expect: [{ node: "h:1", how: flushed }]
  - name: two masters were flushed, and the command statistics of the third timed out
    given:
      shard: [{ master: "h:1", slot_count: 9 }, { master: "h:2", slot_count: 9 }, { master: "h:3", slot_count: 9 }]
      node:
        - { node: "h:1", state: answered, keys: 0 }
        - { node: "h:2", state: answered, keys: 5000 }
        - { node: "h:3", state: answered, keys: 5010 }
      command_stat: [{ node: "h:1", command: flushall, calls: 1 }, { node: "h:2", command: flushall, calls: 1 }]
      collection: [{ node: "h:3", collector: CLIENT LIST, status: timed_out }]
    expect: []
  - name: a master and its replica, both empty now
    given:
      node:
        - { node: "h:1", state: answered, cluster_enabled: 0, keys: 0, uptime_seconds: 9 }
        - { node: "h:2", state: answered, cluster_enabled: 0, keys: 0, uptime_seconds: 900 }
      member: [{ node: "h:1", role: master }, { node: "h:2", role: replica, master: "h:1" }]
      memory: [{ node: "h:2", used_bytes: 1000000, peak_bytes: 9000000 }]
      persistence: [{ node: "h:1", aof_enabled: 0 }]
    expect: [{ node: "h:1" }]
  - name: an empty replica proves nothing if its master has keys, or is a cluster node without slots
    given:
      node:
        - { node: "h:1", state: answered, cluster_enabled: 0, keys: 5, uptime_seconds: 9 }
        - { node: "h:2", state: answered, cluster_enabled: 0, keys: 0, uptime_seconds: 900 }
        - { node: "h:3", state: answered, cluster_enabled: 1, keys: 0, uptime_seconds: 9 }
        - { node: "h:4", state: answered, cluster_enabled: 1, keys: 0, uptime_seconds: 900 }
      member: [{ node: "h:2", role: replica, master: "h:1" }, { node: "h:4", role: replica, master: "h:3" }]
      memory:
        - { node: "h:2", used_bytes: 1000000, peak_bytes: 9000000 }
        - { node: "h:4", used_bytes: 1000000, peak_bytes: 9000000 }
    expect: []
  - name: one hash tag for all keys
    given:
      shard:
        - { master: "h:1", slot_count: 5461 }
        - { master: "h:2", slot_count: 5461 }
        - { master: "h:3", slot_count: 5462 }
      node:
        - { node: "h:1", state: answered, keys: 0, uptime_seconds: 900 }
        - { node: "h:2", state: answered, keys: 5000, uptime_seconds: 900 }
        - { node: "h:3", state: answered, keys: 0, uptime_seconds: 900 }
    expect: []
  - name: restarted at once by systemd
    given:
      node: [{ node: "h:1", keys: 3, uptime_seconds: 12 }, { node: "h:2", uptime_seconds: 900 }]
      member: [{ id: aa, node: "h:1", role: master }, { id: bb, node: "h:2", role: replica, master: "h:1" }]
      persistence: [{ node: "h:1", aof_enabled: 0 }]
      server_status: [{ node: "h:1", persists: 0 }]
      replica_link: [{ node: "h:2", master: "h:1", status: up }]
    expect: [{ case: restarted_empty, keys: 3, replicas: 1, replica: "h:2", uptime_seconds: 12 }]
  - name: the keys were restored after the restart
    given:
      node: [{ node: "h:1", keys: 203, uptime_seconds: 12 }, { node: "h:2", uptime_seconds: 900 }]
      member: [{ id: aa, node: "h:1", role: master }, { id: bb, node: "h:2", role: replica, master: "h:1" }]
      persistence: [{ node: "h:1", aof_enabled: 0 }]
      server_status: [{ node: "h:1", persists: 0 }]
      replica_link: [{ node: "h:2", master: "h:1", status: up }]
      completed_restore: [{ node: "h:1", age_seconds: 3 }]
    expect: []
  - name: the application has run RESTORE, and the last restore by rcdoctor was before the restart
    given:
      node: [{ node: "h:1", keys: 3, uptime_seconds: 12 }, { node: "h:2", uptime_seconds: 900 }]
      member: [{ id: aa, node: "h:1", role: master }, { id: bb, node: "h:2", role: replica, master: "h:1" }]
      persistence: [{ node: "h:1", aof_enabled: 0 }]
      server_status: [{ node: "h:1", persists: 0 }]
      replica_link: [{ node: "h:2", master: "h:1", status: up }]
      command_stat: [{ node: "h:1", command: restore, calls: 1, failed: 0 }]
      completed_restore: [{ node: "h:1", age_seconds: 500 }]
    expect: [{ case: restarted_empty, keys: 3 }]
  - name: all were started together
    given:
      node: [{ node: "h:1", keys: 3, uptime_seconds: 12 }, { node: "h:2", uptime_seconds: 13 }]
      member: [{ id: aa, node: "h:1", role: master }, { id: bb, node: "h:2", role: replica, master: "h:1" }]
      persistence: [{ node: "h:1", aof_enabled: 0 }]
      server_status: [{ node: "h:1", persists: 0 }]
      replica_link: [{ node: "h:2", master: "h:1", status: up }]
    expect: []
  - name: it saves
    given:
      node: [{ node: "h:1", keys: 3, uptime_seconds: 12 }, { node: "h:2", uptime_seconds: 900 }]
      member: [{ id: aa, node: "h:1", role: master }, { id: bb, node: "h:2", role: replica, master: "h:1" }]
      persistence: [{ node: "h:1", aof_enabled: 0 }]
      server_status: [{ node: "h:1", persists: 1 }]
      replica_link: [{ node: "h:2", master: "h:1", status: up }]
    expect: []
  - name: it has an AOF
    given:
      node: [{ node: "h:1", keys: 3, uptime_seconds: 12 }, { node: "h:2", uptime_seconds: 900 }]
      member: [{ id: aa, node: "h:1", role: master }, { id: bb, node: "h:2", role: replica, master: "h:1" }]
      persistence: [{ node: "h:1", aof_enabled: 1 }]
      server_status: [{ node: "h:1", persists: 1 }]
      replica_link: [{ node: "h:2", master: "h:1", status: up }]
    expect: []
  - name: a log or a capture shows the empty copy, whatever was written since
    given:
      sequence: [{ kind: empty-copy, node: "b:1", peer: "a:1" }, { kind: sync-loop, node: "d:1", peer: "c:1" }]
    expect: [{ case: timeline, node: "a:1", replica: "b:1" }]
  - name: all masters were flushed, and only some were written to since
    given:
      shard: [{ master: a, slot_count: 10 }, { master: b, slot_count: 10 }, { master: c, slot_count: 10 }]
      node:
        - { node: a, state: answered, keys: 0 }
        - { node: b, state: answered, keys: 900 }
        - { node: c, state: answered, keys: 900 }
      command_stat:
        - { node: a, command: flushall, calls: 1 }
        - { node: b, command: flushall, calls: 1 }
        - { node: c, command: flushall, calls: 1 }
    expect: []
  - name: the others were flushed less often, or have only run other commands
    given:
      shard: [{ master: a, slot_count: 10 }, { master: b, slot_count: 10 }, { master: c, slot_count: 10 }]
      node:
        - { node: a, state: answered, keys: 0 }
        - { node: b, state: answered, keys: 900 }
        - { node: c, state: answered, keys: 900 }
      command_stat:
        - { node: a, command: flushall, calls: 2 }
        - { node: b, command: flushall, calls: 1 }
        - { node: b, command: get, calls: 9 }
        - { node: c, command: flushall, calls: 2 }
    expect: [{ node: a, how: flushed }]
  - name: one master was restarted without persistence; the flush, the AOF and the save points are those of others
    given:
      shard: &shards
        - { master: "h:1", slot_count: 5461 }
        - { master: "h:2", slot_count: 5461 }
        - { master: "h:3", slot_count: 5462 }
      node:
        - { node: "h:1", state: answered, keys: 0, uptime_seconds: 9 }
        - { node: "h:2", state: answered, keys: 5000, uptime_seconds: 900 }
        - { node: "h:3", state: answered, keys: 90000, uptime_seconds: 900 }
      command_stat: [{ node: "h:2", command: flushall, calls: 1 }]
      persistence: [{ node: "h:2", aof_enabled: 1 }, { node: "h:1", aof_enabled: 0 }]
      server_status: [{ node: "h:2", persists: 1 }, { node: "h:1", persists: 0 }]
    expect: [{ node: "h:1", keys: 0, expected: 5000, how: no_persistence }]
  - name: an empty master was never restarted; another one was
    given:
      shard: *shards
      node:
        - { node: "h:1", state: answered, keys: 0, uptime_seconds: 900 }
        - { node: "h:2", state: answered, keys: 5000, uptime_seconds: 90 }
        - { node: "h:3", state: answered, keys: 5000, uptime_seconds: 900 }
      log_event: [{ node: "h:2", kind: started, count: 2 }]
    expect: []
  - name: a restarted master has none of the cluster's few keys
    given:
      shard: *shards
      node:
        - { node: "h:1", state: answered, keys: 0, uptime_seconds: 9 }
        - { node: "h:2", state: answered, keys: 20, uptime_seconds: 900 }
        - { node: "h:3", state: answered, keys: 20, uptime_seconds: 900 }
    expect: []
  - name: a restarted master is still loading its keys
    given:
      shard: *shards
      node:
        - { node: "h:1", state: loading, uptime_seconds: 9 }
        - { node: "h:2", state: answered, keys: 5000, uptime_seconds: 900 }
        - { node: "h:3", state: answered, keys: 5000, uptime_seconds: 900 }
    expect: []
  - name: restarted masters whose replica never held more, still has the keys, or was restarted too
    given:
      node:
        - { node: "a:1", cluster_enabled: 0, keys: 0, uptime_seconds: 9 }
        - { node: "a:2", cluster_enabled: 0, keys: 0, uptime_seconds: 900 }
        - { node: "b:1", cluster_enabled: 0, keys: 0, uptime_seconds: 9 }
        - { node: "b:2", cluster_enabled: 0, keys: 70, uptime_seconds: 900 }
        - { node: "c:1", cluster_enabled: 0, keys: 0, uptime_seconds: 9 }
        - { node: "c:2", cluster_enabled: 0, keys: 0, uptime_seconds: 9 }
      member: [{ node: "a:2", master: "a:1" }, { node: "b:2", master: "b:1" }, { node: "c:2", master: "c:1" }]
      memory:
        - { node: "a:2", used_bytes: 1000, peak_bytes: 1100 }
        - { node: "b:2", used_bytes: 1000, peak_bytes: 9000 }
        - { node: "c:2", used_bytes: 1000, peak_bytes: 9000 }
    expect: []
  - name: a flushed master has an AOF; its replica, a cluster node and a server whose keys expired are not reported
    given:
      node:
        - { node: "a:1", role: master, cluster_enabled: 0 }
        - { node: "a:2", role: replica, cluster_enabled: 0 }
        - { node: "b:1", role: master, cluster_enabled: 1 }
        - { node: "c:1", role: master, cluster_enabled: 0 }
      memory:
        - { node: "a:1", peak_bytes: 90000000, used_bytes: 1500000 }
        - { node: "a:2", peak_bytes: 90000000, used_bytes: 1500000 }
        - { node: "b:1", peak_bytes: 90000000, used_bytes: 1500000 }
        - { node: "c:1", peak_bytes: 90000000, used_bytes: 1500000 }
      command_stat:
        - { node: "a:1", command: flushall, calls: 1 }
        - { node: "a:2", command: flushall, calls: 1 }
        - { node: "b:1", command: flushall, calls: 1 }
      persistence: [{ node: "a:2", aof_enabled: 0 }, { node: "a:1", aof_enabled: 1 }]
    expect: [{ node: "a:1", logged_on: "a:1" }]
  - name: masters without persistence that loaded a dump, were restarted days ago, or were replicas in between
    given:
      node:
        - { node: "a:1", uptime_seconds: 12 }
        - { node: "b:1", uptime_seconds: 200000 }
        - { node: "c:1", uptime_seconds: 12 }
        - { node: "a:2", uptime_seconds: 900000 }
        - { node: "b:2", uptime_seconds: 900000 }
        - { node: "c:2", uptime_seconds: 900000 }
      member: [{ node: "a:1", role: master }, { node: "b:1", role: master }, { node: "c:1", role: master }]
      persistence:
        - { node: "a:1", aof_enabled: 0, loaded_keys: 70 }
        - { node: "b:1", aof_enabled: 0 }
        - { node: "c:1", aof_enabled: 0 }
      server_status: [{ node: "a:1", persists: 0 }, { node: "b:1", persists: 0 }, { node: "c:1", persists: 0 }]
      replica_link:
        - { node: "a:2", master: "a:1", status: up }
        - { node: "b:2", master: "b:1", status: up }
        - { node: "c:2", master: "c:1", status: up }
      log_event: [{ node: "c:1", kind: full-sync, since_start: 1 }]
    expect: []
  - name: of three replicas one is older than the restarted master, one is disconnected, and one started with it
    given:
      node:
        - { node: "h:1", uptime_seconds: 12 }
        - { node: "h:2", uptime_seconds: 900 }
        - { node: "h:3", uptime_seconds: 900 }
        - { node: "h:4", uptime_seconds: 15 }
      member: [{ node: "h:1", role: master }]
      persistence: [{ node: "h:1", aof_enabled: 0 }]
      server_status: [{ node: "h:1", persists: 0 }, { node: "h:2", persists: 0 }]
      replica_link:
        - { node: "h:2", master: "h:1", status: up }
        - { node: "h:3", master: "h:1", status: down }
        - { node: "h:4", master: "h:1", status: up }
      log_event:
        - { node: "h:1", kind: started, count: 1 }
        - { node: "h:1", kind: full-sync, count: 2, since_start: 0 }
        - { node: "h:4", kind: started, count: 2 }
    expect: [{ node: "h:1", replicas: 2, replica: "h:2" }]
  - name: the last replica of a chain still has the data
    given:
      node: [{ node: "h:1", uptime_seconds: 9, keys: 0 }, { node: "h:2", uptime_seconds: 900 }]
      member: [{ node: "h:1", role: master }]
      persistence: [{ node: "h:1", aof_enabled: 0 }]
      server_status: [{ node: "h:1", persists: 0 }]
      replica_link: [{ node: "h:2", master: "h:1", status: up }]
      copy: [{ node: "h:3", in_master: lacking }]
    expect: []
  - name: a restarted master got its data back from a replica
    given:
      node: [{ node: "h:1", uptime_seconds: 9, keys: 5 }, { node: "h:2", uptime_seconds: 900 }]
      member: [{ node: "h:1", role: master }]
      persistence: [{ node: "h:1", aof_enabled: 0 }]
      server_status: [{ node: "h:1", persists: 0 }]
      replica_link: [{ node: "h:2", master: "h:1", status: up }]
      replication: [{ node: "h:1", replid2: aa }]
    expect: []
  - name: a restarted master has new keys, and has never been a replica
    given:
      node: [{ node: "h:1", uptime_seconds: 9, keys: 5 }, { node: "h:2", uptime_seconds: 900 }]
      member: [{ node: "h:1", role: master }]
      persistence: [{ node: "h:1", aof_enabled: 0 }]
      server_status: [{ node: "h:1", persists: 0 }]
      replica_link: [{ node: "h:2", master: "h:1", status: up }]
      replication: [{ node: "h:1", replid2: "00" }, { node: "h:2", replid2: aa }]
    expect: [{ case: restarted_empty }]
  - name: a restarted master has been a replica, and is still empty
    given:
      node: [{ node: "h:1", uptime_seconds: 9, keys: 0 }, { node: "h:2", uptime_seconds: 900 }]
      member: [{ node: "h:1", role: master }]
      persistence: [{ node: "h:1", aof_enabled: 0 }]
      server_status: [{ node: "h:1", persists: 0 }]
      replica_link: [{ node: "h:2", master: "h:1", status: up }]
      replication: [{ node: "h:1", replid2: aa }]
    expect: [{ case: restarted_empty }]
  - name: "replicas of lost ids: emptied, synced with data, never filled, cut off, not the last copy, replaced, logged"
    given:
      node:
        - { node: a, keys: 0, uptime_seconds: 30 }
        - { node: b, keys: 0, uptime_seconds: 30 }
        - { node: c, keys: 0, uptime_seconds: 30 }
        - { node: d, keys: 0, uptime_seconds: 30 }
        - { node: e, keys: 0, uptime_seconds: 30 }
        - { node: f, keys: 0, uptime_seconds: 30 }
        - { node: g, keys: 0, uptime_seconds: 30 }
      persistence:
        - { node: a, loaded_keys: 0 }
        - { node: b, loaded_keys: 9 }
        - { node: c, loaded_keys: 0 }
        - { node: d, loaded_keys: 0 }
        - { node: e, loaded_keys: 0 }
        - { node: f, loaded_keys: 0 }
        - { node: g, loaded_keys: 0 }
      replication:
        - { node: a, offset: 14, received_bytes: 21080, link_status: up }
        - { node: b, offset: 14, received_bytes: 21080, link_status: up }
        - { node: c, offset: 14, received_bytes: 500, link_status: up }
        - { node: d, offset: 14, received_bytes: 21080, link_status: down }
        - { node: e, offset: 14, received_bytes: 21080, link_status: up }
        - { node: f, offset: 14, received_bytes: 21080, link_status: up }
        - { node: g, offset: 14, received_bytes: 21080, link_status: up }
      member:
        - { node: a, master_id: aa }
        - { node: b, master_id: aa }
        - { node: c, master_id: aa }
        - { node: d, master_id: aa }
        - { node: e, master_id: aa }
        - { node: f, master_id: ff }
        - { node: g, master_id: aa }
      ghost_member:
        - { id: aa, slot_count: 5461 }
        - { id: ff, slot_count: 0 }
      copy:
        - { node: a, master: ma, place: memory }
        - { node: b, master: mb, place: memory }
        - { node: c, master: mc, place: memory }
        - { node: d, master: md, place: memory }
        - { node: e, master: me, place: memory }
        - { node: f, master: mf, place: memory }
        - { node: g, master: mg, place: memory }
        - { node: x, master: me, place: disk, in_master: lacking }
        - { node: a, master: old, place: disk }
      sequence:
        - { kind: empty-copy, node: g, peer: mg }
        - { kind: sync-loop, node: a }
    expect: [{ case: copied_new_node, node: ma, replica: a, slots: 5461 }, { case: timeline, node: mg }]
  - name: "masters with a short history: promoted when empty, filled by a reshard, never a replica"
    given:
      node:
        - { node: a, role: master, keys: 0 }
        - { node: b, role: master, keys: 40 }
        - { node: c, role: master, keys: 0 }
        - { node: d, role: replica, keys: 900 }
      persistence:
        - { node: a, loaded_keys: 0, changes_since_save: 40 }
        - { node: b, loaded_keys: 0, changes_since_save: 40 }
        - { node: c, loaded_keys: 0, changes_since_save: 40 }
      replication:
        - { node: a, offset: 14, replid2: "81" }
        - { node: b, offset: 14, replid2: "81" }
        - { node: c, offset: 14, replid2: "00" }
      shard:
        - { master: a, slot_count: 5461 }
        - { master: b, slot_count: 5461 }
        - { master: c, slot_count: 5461 }
    expect: [{ case: copied_new_node, node: a }]
  - name: a replica was refused for a while, and then promoted in a cluster with one key
    given:
      node: [{ node: a, role: master, keys: 0, uptime_seconds: 75 }, { node: b, role: master, keys: 1 }]
      persistence: [{ node: a, loaded_keys: 0, changes_since_save: 0 }]
      replication: [{ node: a, offset: 14, received_bytes: 426857, replid2: "3b" }]
      shard: [{ master: a, slot_count: 5461 }, { master: b, slot_count: 5461 }]
    expect: []
  - name: an empty copy of last month counts in a pasted log
    given:
      run: [{ kind: pasted }]
      sequence: [{ kind: empty-copy, node: a, peer: m, age_seconds: 3000000 }]
    expect: [{ replica: a }]
  - name: in a scan of running nodes only one of today does
    given:
      run: [{ kind: live }]
      sequence:
        - { kind: empty-copy, node: a, peer: m, age_seconds: 3000000 }
        - { kind: empty-copy, node: b, peer: n, age_seconds: 60 }
    expect: [{ replica: b }]
  - name: an unknown key count is neither a loss nor part of the median
    given:
      shard:
        - { master: "h:1", slot_count: 10 }
        - { master: "h:2", slot_count: 10 }
        - { master: "h:3", slot_count: 10 }
        - { master: "h:4", slot_count: 10 }
      node:
        - { node: "h:1", state: answered, uptime_seconds: 10 }
        - { node: "h:2", state: answered, uptime_seconds: 10, keys: 0 }
        - { node: "h:3", state: answered, uptime_seconds: 900, keys: 5000 }
        - { node: "h:4", state: answered, uptime_seconds: 900, keys: 5000 }
    expect: [{ node: "h:2" }]
  - name: the slow log dates a FLUSHALL on an old server, whose keys have been refilled
    given:
      node: [{ node: "h:1", role: master, cluster_enabled: 1, keys: 9000, uptime_seconds: 900000 }]
      slow_entry: [{ node: "h:1", kind: slow, command: flushall, age_seconds: 60 }]
      command_stat: [{ node: "h:1", command: flushall, calls: 1 }]
      memory: [{ node: "h:1", peak_bytes: 90000000 }]
    expect: [{ case: flushed_recently, severity: null }]
  - name: an application flushes its cache every hour
    given:
      node: [{ node: "h:1", role: master, cluster_enabled: 1, keys: 9000, uptime_seconds: 900000 }]
      slow_entry: [{ node: "h:1", kind: slow, command: flushall, age_seconds: 60 }]
      command_stat: [{ node: "h:1", command: flushall, calls: 250 }]
      memory: [{ node: "h:1", peak_bytes: 90000000 }]
    expect: []
  - name: a master with a single key restarts empty, and its replica asks for the earlier history
    given:
      node:
        - { node: "h:1", uptime_seconds: 4, keys: 0, version_num: 70211 }
        - { node: "h:2", uptime_seconds: 12 }
      replication:
        - { node: "h:1", role: master, received_bytes: 0, replid2: "0000" }
        - { node: "h:2", role: replica, offset: 14 }
      copy: [{ node: "h:1", loaded: nothing }]
      persistence:
        - { node: "h:1", aof_enabled: 0, changes_since_save: 0, loaded_keys: 0 }
        - { node: "h:2", changes_since_save: 1 }
      activity: [{ node: "h:1", partial_syncs: 0, partial_syncs_refused: 1 }]
      server_status: [{ node: "h:1", persists: 0 }]
      replica_link: [{ node: "h:2", master: "h:1", status: up }]
    expect: [{ case: replaced, event: empty }]
  - name: the replica of a new deployment was started first, and had no history
    given:
      node:
        - { node: "h:1", uptime_seconds: 4, keys: 0, version_num: 70211 }
        - { node: "h:2", uptime_seconds: 12 }
      replication:
        - { node: "h:1", role: master, received_bytes: 0, replid2: "0000" }
        - { node: "h:2", role: replica, offset: 14 }
      copy: [{ node: "h:1", loaded: nothing }]
      persistence:
        - { node: "h:1", aof_enabled: 0, changes_since_save: 0, loaded_keys: 0 }
        - { node: "h:2", changes_since_save: 0 }
      activity: [{ node: "h:1", partial_syncs: 0, partial_syncs_refused: 0 }]
      server_status: [{ node: "h:1", persists: 0 }]
      replica_link: [{ node: "h:2", master: "h:1", status: up }]
    expect: []
  - name: a master restarts from an RDB file that its replica is ahead of
    given:
      node:
        - { node: "h:1", uptime_seconds: 4, keys: 0, version_num: 70211 }
        - { node: "h:2", uptime_seconds: 900 }
      replication:
        - { node: "h:1", role: master, received_bytes: 0, replid2: "0000" }
        - { node: "h:2", role: replica, offset: 14 }
      copy: [{ node: "h:1", loaded: rdb }]
      persistence:
        - { node: "h:1", aof_enabled: 0, changes_since_save: 0, loaded_keys: 50 }
        - { node: "h:2", changes_since_save: 0 }
      activity: [{ node: "h:1", partial_syncs: 0, partial_syncs_refused: 1 }]
      server_status: [{ node: "h:1", persists: 1 }]
      replica_link: [{ node: "h:2", master: "h:1", status: up }]
    expect: [{ case: replaced, event: old_rdb }]
  - name: a server with keys is made the replica of an unrelated master
    given:
      node:
        - { node: "h:1", uptime_seconds: 9000, keys: 0, version_num: 70211 }
        - { node: "h:2", uptime_seconds: 900 }
      replication:
        - { node: "h:1", role: master, received_bytes: 0, replid2: "0000" }
        - { node: "h:2", role: replica, offset: 14 }
      copy: [{ node: "h:1", loaded: nothing }]
      persistence:
        - { node: "h:1", aof_enabled: 0, changes_since_save: 0, loaded_keys: 0 }
        - { node: "h:2", changes_since_save: 200 }
      activity: [{ node: "h:1", partial_syncs: 0, partial_syncs_refused: 1 }]
      server_status: [{ node: "h:1", persists: 0 }]
      replica_link: [{ node: "h:2", master: "h:1", status: up }]
      command_stat: [{ node: "h:2", command: replicaof, calls: 1 }]
      client: [{ node: "h:2", kind: master, age_seconds: 20 }]
    expect: [{ case: replaced, event: stranger, node: "h:2", master: "h:1" }]
  - name: an old master follows its promoted replica after a planned failover
    given:
      node:
        - { node: "h:1", uptime_seconds: 9000, keys: 0, version_num: 70211 }
        - { node: "h:2", uptime_seconds: 900 }
      replication:
        - { node: "h:1", role: master, received_bytes: 5328, replid2: "0000" }
        - { node: "h:2", role: replica, offset: 14 }
      copy: [{ node: "h:1", loaded: nothing }]
      persistence:
        - { node: "h:1", aof_enabled: 0, changes_since_save: 0, loaded_keys: 0 }
        - { node: "h:2", changes_since_save: 200 }
      activity: [{ node: "h:1", partial_syncs: 0, partial_syncs_refused: 1 }]
      server_status: [{ node: "h:1", persists: 0 }]
      replica_link: [{ node: "h:2", master: "h:1", status: up }]
      command_stat: [{ node: "h:2", command: replicaof, calls: 1 }]
      client: [{ node: "h:2", kind: master, age_seconds: 20 }]
    expect: []
  - name: a cluster master has its slots from nodes.conf, and no keys
    given:
      node:
        - { node: "h:1", uptime_seconds: 30, keys: 0, version_num: 70211, slots_owned: 5461 }
        - { node: "h:2", uptime_seconds: 20 }
      replication:
        - { node: "h:1", role: master, received_bytes: 0, replid2: "0000" }
        - { node: "h:2", role: replica, offset: 14 }
      copy: [{ node: "h:1", loaded: nothing }]
      persistence:
        - { node: "h:1", aof_enabled: 0, changes_since_save: 0, loaded_keys: 0 }
        - { node: "h:2", changes_since_save: 0 }
      activity: [{ node: "h:1", partial_syncs: 0, partial_syncs_refused: 0 }]
      server_status: [{ node: "h:1", persists: 0 }]
      replica_link: [{ node: "h:2", master: "h:1", status: up }]
      command_stat: [{ node: "h:1", command: info, calls: 1 }]
    expect: [{ case: replaced, event: empty, severity: notice }]
  - name: a cluster master has its slots from nodes.conf and no keys, while another master kept running
    given:
      node:
        - { node: "h:1", uptime_seconds: 30, keys: 0, version_num: 70211, slots_owned: 5461 }
        - { node: "h:2", uptime_seconds: 900, role: master }
      replication:
        - { node: "h:1", role: master, received_bytes: 0, replid2: "0000" }
      copy: [{ node: "h:1", loaded: nothing }]
      persistence:
        - { node: "h:1", aof_enabled: 0, changes_since_save: 0, loaded_keys: 0 }
        - { node: "h:2", changes_since_save: 0 }
      activity: [{ node: "h:1", partial_syncs: 0, partial_syncs_refused: 0 }]
      server_status: [{ node: "h:1", persists: 0 }]
      command_stat: [{ node: "h:1", command: info, calls: 1 }]
    expect: [{ case: replaced, event: empty, severity: null }]
  - name: FLUSHDB may have hit another database than the one that was emptied with DEL
    given:
      node: [{ node: "h:1", role: master, cluster_enabled: 0, keys: 0, uptime_seconds: 60 }]
      memory: [{ node: "h:1", peak_bytes: 9000000, used_bytes: 1000000, dataset_bytes: 1000 }]
      command_stat:
        - { node: "h:1", command: flushdb, calls: 1 }
        - { node: "h:1", command: select, calls: 1 }
        - { node: "h:1", command: del, calls: 20000 }
    expect: [{ case: flushed_standalone, severity: warning }]
