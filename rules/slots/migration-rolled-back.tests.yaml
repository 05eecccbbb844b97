tests:
  - name: source and target lost power
    given:
      open_slot: [{ node: "h:1", direction: migrating, peer_id: bb, owner: "h:1" }]
      member: [{ node: "h:2", id: bb }]
      persistence: [{ node: "h:1", aof_enabled: 0, loaded_keys: 9 }, { node: "h:2", aof_enabled: 0, loaded_keys: 9 }]
      info:
        - { node: "h:1", field: total_net_repl_input_bytes, value: "0" }
        - { node: "h:2", field: total_net_repl_input_bytes, value: "0" }
    expect: [{ node: "h:1", target: "h:2", how: target_restarted }]
  - name: the target is lost, and its replica has started from an RDB file
    given:
      open_slot: [{ node: "h:1", direction: migrating, peer_id: bb, owner: "h:1" }]
      member: [{ node: "h:3", id: cc, master_id: bb }]
      persistence: [{ node: "h:3", aof_enabled: 0, loaded_keys: 9 }]
      info: [{ node: "h:3", field: total_net_repl_input_bytes, value: "0" }]
      command_stat: [{ node: "h:1", command: migrate }]
    expect: [{ node: "h:1", target: "h:3" }]
  - name: the target started before the migration, and its replicas have synced or loaded an AOF
    given:
      open_slot: [{ node: "h:1", direction: migrating, peer_id: bb, owner: "h:1" }]
      member: [{ node: "h:2", id: bb }, { node: "h:3", master_id: bb }, { node: "h:4", master_id: bb }]
      persistence:
        - { node: "h:2", aof_enabled: 0, loaded_keys: 9 }
        - { node: "h:3", aof_enabled: 0, loaded_keys: 9 }
        - { node: "h:4", aof_enabled: 1, loaded_keys: 9 }
      info:
        - { node: "h:2", field: total_net_repl_input_bytes, value: "0" }
        - { node: "h:3", field: total_net_repl_input_bytes, value: "900" }
        - { node: "h:4", field: total_net_repl_input_bytes, value: "0" }
      command_stat: [{ node: "h:1", command: migrate }, { node: "h:2", command: restore-asking }]
    expect: []
  - name: two nodes deleted keys at startup, and the second has saved since
    given:
      log_event:
        - { node: "h:1", kind: keys-of-foreign-slot, since_start: 1, count: 2, text: Deleting keys in the slot. }
        - { node: "h:2", kind: keys-of-foreign-slot, since_start: 1, count: 2, text: Deleting keys in the slot. }
      persistence: [{ node: "h:1", aof_enabled: 0 }, { node: "h:2", aof_enabled: 0 }]
      info: [{ node: "h:1", field: rdb_saves, value: "0" }, { node: "h:2", field: rdb_saves, value: "1" }]
    expect: [{ node: "h:1", how: deleted }]
  - name: sources that have moved no keys, replicas, importers, and targets that loaded nothing or have synced
    given:
      open_slot:
        - { node: "h:1", direction: migrating, peer_id: bb, owner: "h:1" }
        - { node: "h:3", direction: migrating, peer_id: bb, owner: "h:1" }
        - { node: "h:3", direction: importing, peer_id: bb, owner: "h:3" }
        - { node: "h:3", direction: migrating, peer_id: dd, owner: "h:3" }
        - { node: "h:6", direction: migrating, peer_id: bb, owner: "h:6" }
      member: [{ node: "h:2", id: bb }, { node: "h:4", id: dd }, { node: "h:5", master_id: dd }]
      persistence:
        - { node: "h:2", aof_enabled: 0, loaded_keys: 9 }
        - { node: "h:4", aof_enabled: 0, loaded_keys: 0 }
        - { node: "h:5", aof_enabled: 0, loaded_keys: 9 }
      info:
        - { node: "h:2", field: total_net_repl_input_bytes, value: "0" }
        - { node: "h:4", field: total_net_repl_input_bytes, value: "0" }
        - { node: "h:5", field: rdb_saves, value: "0" }
      command_stat:
        - { node: "h:1", command: get }
        - { node: "h:2", command: get }
        - { node: "h:3", command: migrate }
        - { node: "h:6", command: migrate }
    expect: [{ node: "h:6" }]
  - name: deletions that are old, unrelated, or from an AOF
    given:
      log_event:
        - { node: "h:1", kind: keys-of-foreign-slot, since_start: 0, count: 2, text: Deleting keys }
        - { node: "h:1", kind: keys-of-foreign-slot, since_start: 1, count: 2, text: Setting it to importing state }
        - { node: "h:1", kind: saved, since_start: 1, count: 2, text: Deleting keys }
        - { node: "h:2", kind: keys-of-foreign-slot, since_start: 1, count: 2, text: Deleting keys }
        - { node: "h:3", kind: keys-of-foreign-slot, since_start: 1, count: 2, text: Deleting keys }
      persistence: [{ node: "h:1", aof_enabled: 0 }, { node: "h:2", aof_enabled: 1 }, { node: "h:3", aof_enabled: 0 }]
      info:
        - { node: "h:1", field: rdb_saves, value: "0" }
        - { node: "h:2", field: rdb_saves, value: "0" }
        - { node: "h:3", field: loading, value: "0" }
    expect: []
  - name: the commands that a target has run are unknown if its reply timed out
    given:
      persistence: [{ node: "t:1", aof_enabled: 0, loaded_keys: 5 }, { node: "t:2", aof_enabled: 0, loaded_keys: 5 }]
      info:
        - { node: "t:1", field: total_net_repl_input_bytes, value: "0" }
        - { node: "t:2", field: total_net_repl_input_bytes, value: "0" }
      member: [{ node: "t:1", id: aa }, { node: "t:2", id: bb }]
      open_slot:
        - { node: "s:1", owner: "s:1", direction: migrating, peer_id: aa }
        - { node: "s:2", owner: "s:2", direction: migrating, peer_id: bb }
      command_stat: [{ node: "s:1", command: migrate }, { node: "s:2", command: migrate }]
      collection: [{ node: "t:1", status: timed_out }, { node: "t:2", status: ok }]
    expect: [{ node: "s:2" }]
