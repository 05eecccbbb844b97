tests:
  - name: all shards have a master and a replica that were masters once
    given:
      shard: [{ master: "h:9011" }, { master: "h:9012" }]
      member:
        - { node: "h:9011", role: master, slot_count: 8192 }
        - { node: "h:9012", role: master, slot_count: 8192 }
        - { node: "h:9001", role: replica, master: "h:9011" }
        - { node: "h:9002", role: replica, master: "h:9012" }
        - { node: "h:9004", role: replica, master: "h:9011" }
      command_stat:
        - { node: "h:9001", command: cluster|addslots, calls: 1 }
        - { node: "h:9002", command: cluster|addslots, calls: 1 }
        - { node: "h:9011", command: cluster|addslotsrange, calls: 1 }
        - { node: "h:9012", command: cluster|addslotsrange, calls: 1 }
    expect: [{ doubled: 2, shards: 2, one: "h:9001", two: "h:9011" }]
  - name: half of the slots are claimed twice
    given:
      slot_conflict:
        - { node: "h:9001", other: "h:9011", slot_count: 5461 }
        - { node: "h:9002", other: "h:9012", slot_count: 5461 }
    expect: [{ contested: 10922, one: "h:9001", two: "h:9011" }]
  - name: ousted masters that kept their keys
    given:
      shard: [{ master: "h:9011" }]
      member: [{ node: "h:9001", role: master, slot_count: 0 }, { node: "h:9002", role: master, slot_count: 0 }]
      stray_keys:
        - { node: "h:9001", slots: "0-5460", slot_count: 5461 }
        - { node: "h:9002", slots: 5461-10922, slot_count: 5462 }
    expect: [{ ousted: 2 }]
  - name: every shard has failed over once
    given:
      shard: [{ master: "h:9004" }, { master: "h:9005" }]
      member:
        - { node: "h:9004", role: master, slot_count: 8192 }
        - { node: "h:9005", role: master, slot_count: 8192 }
        - { node: "h:9001", role: replica, master: "h:9004" }
        - { node: "h:9002", role: replica, master: "h:9005" }
      command_stat:
        - { node: "h:9001", command: cluster|addslots, calls: 1 }
        - { node: "h:9002", command: cluster|addslots, calls: 1 }
    expect: []
  - name: nodes of an old cluster that were reset first
    given:
      shard: [{ master: "h:9011" }, { master: "h:9012" }]
      member:
        - { node: "h:9001", role: replica, master: "h:9011" }
        - { node: "h:9002", role: replica, master: "h:9012" }
        - { node: "h:9011" }
        - { node: "h:9012" }
      command_stat:
        - { node: "h:9001", command: cluster|addslots, calls: 1 }
        - { node: "h:9002", command: cluster|addslots, calls: 1 }
        - { node: "h:9001", command: cluster|reset, calls: 1 }
        - { node: "h:9002", command: cluster|reset, calls: 1 }
        - { node: "h:9011", command: cluster|addslots, calls: 1 }
        - { node: "h:9012", command: cluster|addslots, calls: 1 }
    expect: []
  - name: a gap that was closed in one shard, and a slot claimed twice
    given:
      shard: [{ master: "h:9004" }, { master: "h:9002" }, { master: "h:9003" }]
      member:
        - { node: "h:9001", role: replica, master: "h:9004" }
        - { node: "h:9004" }
      command_stat:
        - { node: "h:9001", command: cluster|addslots, calls: 1 }
        - { node: "h:9004", command: cluster|addslots, calls: 1 }
      slot_conflict: [{ node: "h:9001", other: "h:9002", slot_count: 1 }]
    expect: []
  - name: in a capture, two clusters with slots
    given:
      traffic_event:
        - { kind: clusters_joined, node: "h1:7001", subject: "h5:7001", frame: 40, at: "2026-11-26T02:00:00Z",
            stream: 3 }
      bus_node:
        - { node: "h1:7001", cluster: 1, role: master, slot_count: 8192 }
        - { node: "h5:7001", cluster: 1, role: replica, slot_count: 0 }
    expect: [{ case: capture, node: "h1:7001", other: "h5:7001", frame: 40, slot_count: 8192, other_slot_count: 0 }]
  - name: in a capture, nodes that have no slots, and another cluster that has
    given:
      traffic_event: [{ kind: clusters_joined, node: "h1:7001", subject: "h5:7001", frame: 40, stream: 3 }]
      bus_node:
        - { node: "h1:7001", cluster: 1, role: master, slot_count: 0 }
        - { node: "h5:7001", cluster: 1, role: replica, slot_count: 8192 }
        - { node: "h9:7001", cluster: 2, role: master, slot_count: 8192 }
    expect: []
  - name: in a capture, a new node is met
    given:
      traffic_event: [{ kind: meet, node: "h1:7001", subject: "h5:7001", frame: 40, stream: 3 }]
      bus_node:
        - { node: "h1:7001", cluster: 1, role: master, slot_count: 8192 }
        - { node: "h5:7001", cluster: 1, role: master, slot_count: 0 }
    expect: []
  - name: ADDSLOTS was refused on the replicas
    given:
      shard: [{ master: "h:1" }, { master: "h:2" }]
      member:
        - { node: "h:3", role: replica, master: "h:1" }
        - { node: "h:4", role: replica, master: "h:2" }
        - { node: "h:1" }
        - { node: "h:2" }
      command_stat:
        - { node: "h:1", command: cluster|addslots, calls: 1 }
        - { node: "h:2", command: cluster|addslots, calls: 1 }
        - { node: "h:3", command: cluster|addslots, calls: 1, failed: 1 }
        - { node: "h:4", command: cluster|addslots, calls: 1, failed: 1 }
    expect: []
  - name: one empty master has stray keys; so have an owner, a replica and the target of a first migration
    given:
      shard: [{ master: "h:2" }]
      member:
        - { node: "h:1", role: master, slot_count: 0 }
        - { node: "h:2", role: master, slot_count: 9 }
        - { node: "h:3", role: replica, slot_count: 0 }
        - { node: "h:4", role: master, slot_count: 0 }
      stray_keys:
        - { node: "h:1", keys: 5 }
        - { node: "h:2", keys: 5 }
        - { node: "h:3", keys: 5 }
        - { node: "h:4", keys: 5, importing: 1 }
    expect: []
  - name: a master follows a foreign node after a MEET
    given:
      bus_node: [{ node: "x:1", slot_count: 8192, first_at: "2026-12-17T10:00:05Z" }]
      traffic_event: [{ node: "h:1", kind: demoted, subject: "x:1", frame: 50 }]
      traffic_action: [{ node: "h:1", command: CLUSTER MEET, target: "x:1", frame: 10, at: "2026-12-17T10:00:04Z" }]
    expect: [{ node: "h:1", case: capture, other: "x:1" }]
  - name: a master was told to follow the node that it had met
    given:
      bus_node: [{ node: "x:1", slot_count: 8192, first_at: "2026-12-17T10:00:05Z" }]
      traffic_event: [{ node: "h:1", kind: demoted, subject: "x:1", frame: 50 }]
      traffic_action:
        - { node: "h:1", command: CLUSTER MEET, target: "x:1", frame: 10, at: "2026-12-17T10:00:04Z" }
        - { node: "h:1", command: CLUSTER REPLICATE, frame: 40 }
    expect: []
  - name: a new master is met, and a failover elsewhere follows
    given:
      bus_node: [{ node: "x:1", slot_count: 8192, first_at: "2026-12-17T10:00:05Z" }]
      traffic_event:
        - { node: "h:1", kind: meet, subject: "x:1", frame: 20 }
        - { node: "h:2", kind: demoted, subject: "h:5", frame: 50 }
      traffic_action: [{ node: "h:1", command: CLUSTER MEET, target: "x:1", frame: 10, at: "2026-12-17T10:00:04Z" }]
    expect: []
  - name: after a failover, a script meets the new master again; earlier it met a new node
    given:
      bus_node: [{ node: "x:1", slot_count: 8192, first_at: "2026-12-17T10:00:05Z" }]
      traffic_event: [{ node: "h:1", kind: demoted, subject: "x:1", frame: 50 }]
      traffic_action:
        - { node: "h:1", command: CLUSTER MEET, target: "x:1", frame: 40, at: "2026-12-17T10:00:09Z" }
        - { node: "h:1", command: CLUSTER MEET, target: "h:7", frame: 5, at: "2026-12-17T10:00:01Z" }
    expect: []
  - name: nobody has slots, and two masters have keys
    given:
      member: [{ node: "h:1", role: master, slot_count: 0 }, { node: "h:2", role: master, slot_count: 0 }]
      stray_keys: [{ node: "h:1", keys: 5 }, { node: "h:2", keys: 5 }]
    expect: []
  - name: nodes without their nodes.conf claim the same slots
    given:
      node: [{ node: "h:1", known_nodes: 1 }, { node: "h:2", known_nodes: 1 }]
      slot_conflict: [{ node: "h:1", other: "h:3", slot_count: 900 }, { node: "h:2", other: "h:4", slot_count: 900 }]
    expect: []
  - name: members claim the same slots, beside a spare node
    given:
      node: [{ node: "h:1", known_nodes: 4 }, { node: "h:9", known_nodes: 1 }]
      slot_conflict: [{ node: "h:1", other: "h:3", slot_count: 900 }, { node: "h:2", other: "h:4", slot_count: 900 }]
    expect: [{ contested: 1800 }]
  - name: two masters were emptied, by redis-cli and by an atomic migration, and have become replicas
    given:
      command_stat:
        - { node: "h:1", command: cluster|addslots, calls: 1 }
        - { node: "h:2", command: cluster|addslots, calls: 1 }
        - { node: "h:3", command: cluster|addslots, calls: 1 }
        - { node: "h:4", command: cluster|addslots, calls: 1 }
        - { node: "h:5", command: cluster|addslots, calls: 1 }
        - { node: "h:6", command: cluster|addslots, calls: 1 }
        - { node: "h:4", command: cluster|setslot, calls: 5460 }
        - { node: "h:6", command: cluster|setslot, calls: 3 }
      slot_migration: [{ node: "h:5", result: done }]
      member:
        - { node: "h:4", master: "h:1" }
        - { node: "h:5", master: "h:2" }
        - { node: "h:6", master: "h:3" }
        - { node: "h:1" }
        - { node: "h:2" }
        - { node: "h:3" }
      shard: [{ master: "h:1" }, { master: "h:2" }, { master: "h:3" }]
    expect: []
  - name: two masters are cut off, and their replicas have been promoted
    given:
      slot_conflict:
        - { node: "h:1", other: "h:6", slot_count: 3276 }
        - { node: "h:2", other: "h:7", slot_count: 3277 }
      blind_spot: [{ observer: "h:1", node: "h:6" }, { observer: "h:2", node: "h:7" }]
    expect: []
  - name: two clusters of three masters have merged, and a fourth master has kept one slot
    given:
      command_stat:
        - { node: "h:1", command: cluster|addslots, calls: 1 }
        - { node: "h:2", command: cluster|addslots, calls: 1 }
        - { node: "h:4", command: cluster|addslots, calls: 1 }
        - { node: "h:5", command: cluster|addslots, calls: 1 }
      member:
        - { node: "h:1", master: "h:4" }
        - { node: "h:5", master: "h:2" }
        - { node: "h:4" }
        - { node: "h:2" }
      shard: [{ master: "h:2" }, { master: "h:3" }, { master: "h:4" }, { master: "h:6" }]
    expect: [{ doubled: 2, shards: 4 }]
  - name: two clusters have merged after failovers, so the nodes that created one of them are replicas
    given:
      command_stat:
        - { node: "h:1", command: cluster|addslots, calls: 1 }
        - { node: "h:2", command: cluster|addslots, calls: 1 }
        - { node: "h:4", command: cluster|addslots, calls: 1 }
        - { node: "h:5", command: cluster|addslots, calls: 1 }
      member:
        - { node: "h:1", master: "h:7" }
        - { node: "h:4", master: "h:7" }
        - { node: "h:2", master: "h:5" }
        - { node: "h:5" }
      shard: [{ master: "h:3" }, { master: "h:5" }, { master: "h:7" }]
    expect: [{ doubled: 2 }]
  - name: two lone masters had the same slots, and one is now the replica of the other
    given:
      shard: [{ master: "h:2" }]
      member: [{ node: "h:2", role: master, slot_count: 16384 }, { node: "h:1", role: replica, master: "h:2" }]
      replication: [{ node: "h:1", replid2: "0000" }, { node: "h:2", replid2: "0000" }]
      command_stat:
        - { node: "h:1", command: cluster|addslots, calls: 1 }
        - { node: "h:2", command: cluster|addslots, calls: 1 }
    expect: [{ case: null, one: "h:1", two: "h:2" }]
  - name: redis-cli --cluster fix has closed open slots after two planned failovers
    given:
      shard: [{ master: "h:4" }, { master: "h:5" }, { master: "h:3" }]
      member:
        - { node: "h:4", role: master, slot_count: 5461 }
        - { node: "h:5", role: master, slot_count: 5461 }
        - { node: "h:1", role: replica, master: "h:4" }
        - { node: "h:2", role: replica, master: "h:5" }
      replication: [{ node: "h:4", replid2: a770 }, { node: "h:5", replid2: 2a70 }]
      command_stat:
        - { node: "h:1", command: cluster|addslots, calls: 1 }
        - { node: "h:2", command: cluster|addslots, calls: 1 }
        - { node: "h:4", command: cluster|addslots, calls: 1 }
        - { node: "h:5", command: cluster|addslots, calls: 1 }
        - { node: "h:4", command: cluster|setslot, calls: 3 }
        - { node: "h:5", command: cluster|setslot, calls: 3 }
    expect: []
