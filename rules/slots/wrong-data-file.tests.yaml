tests:
  - name: dumps were restored to the wrong masters
    given:
      stray_keys:
        - { node: "h:1", owner: "h:2", slot_count: 1000, keys: 3000, importing: 0 }
        - { node: "h:2", owner: "h:1", slot_count: 1000, keys: 3000, importing: 0 }
      node: &masters
        - { node: "h:1", role: master, keys: 3000 }
        - { node: "h:2", role: master, keys: 3000 }
        - { node: "h:3", role: master, keys: 3000 }
        - { node: "h:4", role: replica, keys: 3000 }
    expect: [{ node: "h:1", other: "h:2", slots: 1000, how: swapped }]
  - name: the files of three masters were rotated, and a replica has copied one of them
    given:
      stray_keys:
        - { node: "h:1", owner: "h:2", slot_count: 1000, keys: 3000, importing: 0 }
        - { node: "h:2", owner: "h:3", slot_count: 1000, keys: 3000, importing: 0 }
        - { node: "h:3", owner: "h:1", slot_count: 1000, keys: 3000, importing: 0 }
        - { node: "h:4", owner: "h:2", slot_count: 1000, keys: 3000, importing: 0 }
      node: *masters
    expect: [{ node: "h:1", how: foreign }, { node: "h:2", how: foreign }, { node: "h:3", how: foreign }]
  - name: one node has loaded the keys, and clients have written those of another since its start
    given:
      stray_keys:
        - { node: "h:1", owner: "h:3", slot_count: 1000, keys: 3000, importing: 0 }
        - { node: "h:2", owner: "h:3", slot_count: 1000, keys: 3000, importing: 0 }
      node: *masters
      persistence: [{ node: "h:1", loaded_keys: 3000 }, { node: "h:2", loaded_keys: 0 }]
    expect: [{ node: "h:1" }]
  - name: a master has restarted from its own file, which is older than a reshard of half of its slots
    given:
      stray_keys: [{ node: "h:1", owner: "h:2", slot_count: 500, keys: 1650, importing: 0 }]
      log_event:
        - { node: "h:2", kind: keys-of-foreign-slot, since_start: 1, count: 224, text: Deleting keys in the slot. }
      node: *masters
      persistence: [{ node: "h:1", loaded_keys: 3000 }, { node: "h:2", loaded_keys: 6600 }]
    expect: []
  - name: the keys of one slot, of slots that are being imported, and of slots without an owner
    given:
      stray_keys:
        - { node: "h:1", owner: "h:2", slot_count: 1, keys: 3000, importing: 0 }
        - { node: "h:2", owner: "h:1", slot_count: 1000, keys: 3000, importing: 1 }
        - { node: "h:3", slot_count: 1000, keys: 3000, importing: 0 }
      node: *masters
    expect: []
  - name: one node has deleted the keys at its start, and Valkey has discarded an import on a promoted replica
    given:
      log_event:
        - { node: "h:1", kind: keys-of-foreign-slot, since_start: 1, count: 5461, text: Deleting keys in the slot. }
        - { node: "h:2", kind: keys-of-foreign-slot, since_start: 1, count: 907, text: Deleting keys in the slot. }
      node: *masters
      persistence: [{ node: "h:1", loaded_keys: 90000 }, { node: "h:2", loaded_keys: 0 }]
    expect: [{ node: "h:1", slots: 5461, how: deleted }]
  - name: deletions that are few, or from before the last start
    given:
      log_event:
        - { node: "h:1", kind: keys-of-foreign-slot, since_start: 1, count: 2, text: Deleting keys in the slot. }
        - { node: "h:1", kind: keys-of-foreign-slot, since_start: 0, count: 900, text: Deleting keys in the slot. }
      node: *masters
      persistence: [{ node: "h:1", loaded_keys: 90000 }]
    expect: []
  - name: without logs, the loaded keys are gone on one master, and were deleted or have expired on two others
    given:
      node:
        - { node: "h:1", slots_owned: 9, keys: 0 }
        - { node: "h:2", slots_owned: 9, keys: 0 }
        - { node: "h:3", slots_owned: 9, keys: 0 }
      persistence:
        - { node: "h:1", loaded_keys: 2021 }
        - { node: "h:2", loaded_keys: 2021 }
        - { node: "h:3", loaded_keys: 2021 }
      command_stat: [{ node: "h:1", command: get }, { node: "h:2", command: flushall }]
      info: [{ node: "h:3", field: expired_keys, value: "2000" }, { node: "h:1", field: keyspace_hits, value: "2000" }]
    expect: [{ case: without_log, node: "h:1" }]
  - name: two masters were started with the file of a standalone server, and one has deleted the foreign keys
    given:
      stray_keys:
        - { node: "h:1", owner: "h:2", slot_count: 900, keys: 1000, importing: 0 }
        - { node: "h:1", owner: "h:3", slot_count: 900, keys: 1000, importing: 0 }
      log_event:
        - { node: "h:2", kind: keys-of-foreign-slot, since_start: 1, count: 9000, text: Deleting keys in the slot. }
      node: *masters
      shard: [{ master: "h:1" }, { master: "h:2" }, { master: "h:3" }]
      persistence: [{ node: "h:1", loaded_keys: 3000 }, { node: "h:2", loaded_keys: 9000 }]
    expect: [{ node: "h:1", other: "h:2" }, { node: "h:1", other: "h:3" }, { node: "h:2", how: deleted }]
