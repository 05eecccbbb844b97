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
