tests:
  - name: one has half of all
    given:
      shard:
        - { master: "h:9001", slot_count: 8192 }
        - { master: "h:9002", slot_count: 4096 }
        - { master: "h:9003", slot_count: 4096 }
    expect: [{ most: "h:9001", most_slots: 8192, share: 5461 }]
  - name: equal shares
    given:
      shard:
        - { master: "h:9001", slot_count: 5461 }
        - { master: "h:9002", slot_count: 5462 }
        - { master: "h:9003", slot_count: 5461 }
    expect: []
  - name: a reshard is running
    given:
      shard: [{ master: "h:9001", slot_count: 12288 }, { master: "h:9002", slot_count: 4096 }]
      open_slot: [{ node: "h:9001", slot: 1, direction: migrating }]
    expect: []
  - name: the master with the most slots also uses the most memory
    given:
      shard: [{ master: "h:1", slot_count: 12000 }, { master: "h:2", slot_count: 4384 }]
      memory: [{ node: "h:1", used_bytes: 900 }, { node: "h:2", used_bytes: 300 }]
    expect: [{ most: "h:1", case: uneven_memory }]
  - name: both masters use the same memory, as in a full cache
    given:
      shard: [{ master: "h:1", slot_count: 12000 }, { master: "h:2", slot_count: 4384 }]
      memory: [{ node: "h:1", used_bytes: 900 }, { node: "h:2", used_bytes: 900 }, { node: "h:3", used_bytes: 9 }]
    expect: [{ most: "h:1", case: null }]
  - name: a master was just added
    given:
      shard: [{ master: "h:1", slot_count: 8192 }, { master: "h:2", slot_count: 8192 }]
      member: [{ node: "h:3", role: master, slot_count: 0, observers: 2 }]
      node: [{ node: "h:3", slots_owned: 0, known_nodes: 3 }]
      memory: [{ node: "h:1", used_bytes: 900 }, { node: "h:3", used_bytes: 9 }]
    expect: [{ least: "h:3", least_slots: 0, share: 5461, case: small_share }]
  - name: a rebalance stopped before the new master had its share
    given:
      shard:
        - { master: "h:1", slot_count: 4096 }
        - { master: "h:2", slot_count: 4596 }
        - { master: "h:3", slot_count: 4692 }
        - { master: "h:4", slot_count: 3000 }
    expect: [{ least: "h:4", case: small_share }]
  - name: a replica, a failed master, a reset node, a node that claims slots and one that has not joined need no slots
    given:
      shard: [{ master: "h:1", slot_count: 8192 }, { master: "h:2", slot_count: 8192 }]
      member:
        - { node: "h:3", role: replica, slot_count: 0, observers: 5 }
        - { node: "h:4", role: master, slot_count: 0, observers: 5 }
        - { node: "h:5", role: master, slot_count: 0, observers: 5 }
        - { node: "h:6", role: master, slot_count: 0, observers: 5 }
        - { node: "h:7", role: master, slot_count: 0, observers: 0 }
      node:
        - { node: "h:3", slots_owned: 0, known_nodes: 6 }
        - { node: "h:4", state: refused }
        - { node: "h:5", slots_owned: 0, known_nodes: 1 }
        - { node: "h:6", slots_owned: 9, known_nodes: 6 }
        - { node: "h:7", slots_owned: 0, known_nodes: 2 }
    expect: []
