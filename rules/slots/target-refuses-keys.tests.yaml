tests:
  - name: an older target
    given:
      open_slot: [{ node: "h:2", peer: "h:1", slot: 0 }]
      command_stat: [{ node: "h:2", command: restore-asking, failed: 3 }]
      node: [{ node: "h:1", rdb_version: 12 }, { node: "h:2", rdb_version: 10 }]
    expect: [{ target: "h:2" }]
  - name: the same format
    given:
      open_slot: [{ node: "h:2", peer: "h:1", slot: 0 }]
      command_stat: [{ node: "h:2", command: restore-asking, failed: 3 }]
      node: [{ node: "h:1", rdb_version: 12 }, { node: "h:2", rdb_version: 12 }]
    expect: []
  - name: moved without a password
    given:
      open_slot: [{ node: "h:9001", slot: 42, direction: migrating, peer: "h:9002", partner_open: 1, keys_here: 5 }]
      command_stat: [{ node: "h:9001", command: migrate, calls: 3, failed: 3 }]
      node: [{ node: "h:9002", auth_required: 1, host: h, port: 9002 }]
      error_stat: [{ node: "h:9002", error: NOAUTH, count: 3 }]
    expect: [{ case: login, source: "h:9001", target: "h:9002", errors: NOAUTH, failed: 3, slot: 42 }]
  - name: the target has a key already
    given:
      error_stat: [{ node: "h:9002", error: BUSYKEY, count: 3 }]
      open_slot: [{ node: "h:9002", slot: 42, direction: importing, peer: "h:9001" }]
    expect: [{ case: busy_key, target: "h:9002", count: 3, slot: 42, source: "h:9001" }]
  - name: in a capture, a leftover key on the target
    given:
      traffic_error: &errors
        - { client: c, node: "h:1", command: MIGRATE, code: ERR, count: 1, first_frame: 9, last_frame: 9 }
        - { client: h, node: "h:2", command: RESTORE-ASKING, code: BUSYKEY, last_frame: 8 }
      traffic_command: [{ client: c, node: "h:1", command: MIGRATE, first_frame: 5, last_frame: 5 }]
    expect: [{ case: capture, source: "h:1", target: "h:2", code: BUSYKEY }]
  - name: in a capture, a second attempt succeeded
    given:
      traffic_error: *errors
      traffic_command: [{ client: c, node: "h:1", command: MIGRATE, first_frame: 5, last_frame: 12 }]
    expect: []
  - name: a target without a password, a slot that is closed, a failure of another kind
    given:
      open_slot:
        - { node: "h:9001", slot: 42, direction: migrating, peer: "h:9002", partner_open: 1, keys_here: 5 }
        - { node: "h:9003", slot: 43, direction: migrating, peer: "h:9004", partner_open: 1, keys_here: 5 }
      command_stat:
        - { node: "h:9001", command: migrate, calls: 3, failed: 3 }
        - { node: "h:9003", command: migrate, calls: 3, failed: 3 }
        - { node: "h:9005", command: migrate, calls: 3, failed: 3 }
      node: [{ node: "h:9002", auth_required: 0 }, { node: "h:9004", auth_required: 1 }]
      error_stat: [{ node: "h:9002", error: NOAUTH, count: 3 }, { node: "h:9004", error: BUSYKEY, count: 3 }]
    expect: []
  - name: BUSYKEY from a move that is over
    given: { error_stat: [{ node: "h:9002", error: BUSYKEY, count: 3 }] }
    expect: []
  - name: other errors
    given:
      error_stat: [{ node: "h:9002", error: MOVED, count: 3 }]
      open_slot: [{ node: "h:9002", slot: 42, direction: importing, peer: "h:9001" }]
    expect: []
  - name: an older target has accepted all keys so far, and the failures are elsewhere
    given:
      open_slot: [{ node: "h:2", peer: "h:1", slot: 0 }]
      command_stat:
        - { node: "h:2", command: restore-asking, failed: 0 }
        - { node: "h:2", command: get, failed: 3 }
        - { node: "h:3", command: restore-asking, failed: 3 }
      node: [{ node: "h:1", rdb_version: 12 }, { node: "h:2", rdb_version: 10 }]
    expect: []
  - name: source and target have the same format, in a cluster of three versions
    given:
      open_slot: [{ node: "h:2", peer: "h:1", slot: 0 }]
      command_stat: [{ node: "h:2", command: restore-asking, failed: 3 }]
      node:
        - { node: "h:1", rdb_version: 11 }
        - { node: "h:2", rdb_version: 11 }
        - { node: "h:3", rdb_version: 10 }
        - { node: "h:4", rdb_version: 12 }
    expect: []
  - name: old failures on a node whose slot is empty or being imported, while a third node migrates
    given:
      open_slot:
        - { node: "h:1", slot: 1, direction: migrating, peer: "h:2", keys_here: 0 }
        - { node: "h:1", slot: 2, direction: importing, peer: "h:2", keys_here: 5 }
        - { node: "h:3", slot: 3, direction: migrating, peer: "h:2", keys_here: 5 }
      command_stat: [{ node: "h:1", command: migrate, failed: 3 }]
      node: [{ node: "h:2", auth_required: 1 }]
      error_stat: [{ node: "h:2", error: NOAUTH, count: 3 }, { node: "h:3", error: BUSYKEY, count: 3 }]
    expect: []
  - name: in a capture, the last MIGRATE succeeded after others had failed, and another command fails
    given:
      traffic_error:
        - { client: c, node: "h:1", command: MIGRATE, code: IOERR, last_frame: 9 }
        - { client: c, node: "h:1", command: GET, code: WRONGTYPE, last_frame: 20 }
      traffic_command:
        - { client: c, node: "h:1", command: MIGRATE, first_frame: 5, last_frame: 12 }
        - { client: c, node: "h:1", command: PING, first_frame: 1, last_frame: 1 }
        - { client: c, node: "h:2", command: MIGRATE, first_frame: 2, last_frame: 2 }
        - { client: d, node: "h:1", command: MIGRATE, first_frame: 3, last_frame: 3 }
    expect: []
  - name: in a capture, MIGRATE times out, and an earlier BUSYKEY is unrelated
    given:
      traffic_error:
        - { client: c, node: "h:1", command: MIGRATE, code: IOERR, last_frame: 9 }
        - { client: h, node: "h:2", command: RESTORE-ASKING, code: BUSYKEY, last_frame: 2 }
      traffic_command: [{ client: c, node: "h:1", command: MIGRATE, first_frame: 5, last_frame: 5 }]
    expect: [{ reason: io, target: null }]
