tests:
  - name: both halves open
    given:
      open_slot:
        - { node: "h:9001", slot: 42, direction: migrating, peer_id: bb, peer: "h:9002", partner_open: 1, keys_here: 5,
            keys_there: 7 }
        - { node: "h:9002", slot: 42, direction: importing, peer_id: aa, peer: "h:9001", partner_open: 1, keys_here: 7,
            keys_there: 5 }
      node:
        - { node: "h:9001", id: aa, role: master, host: h, port: 9001 }
        - { node: "h:9002", id: bb, role: master, host: h, port: 9002 }
    expect: [{ node: "h:9001", slot: 42, keys_here: 5, keys_there: 7 }]
  - name: keys have arrived, and no connection of the migration is left
    given:
      open_slot:
        - { node: "h:1", slot: 42, direction: migrating, peer: "h:2", partner_open: 1, keys_here: 5, keys_there: 7 }
      node: [{ node: "h:1", role: master }]
      command_stat: [{ node: "h:2", command: restore-asking, calls: 7 }]
      client:
        - { node: "h:1", command: cluster, idle_seconds: 0, own: 1 }
        - { node: "h:1", command: get, idle_seconds: 0 }
        - { node: "h:2", command: get, idle_seconds: 3 }
        - { node: "h:3", command: migrate, idle_seconds: 0 }
    expect: [{ lasting: 1 }]
  - name: a recent key, a paused tool, an unlisted node and slots without moved keys all need a second scan
    given:
      open_slot:
        - { node: "h:1", slot: 1, direction: migrating, peer: "h:2", partner_open: 1, keys_here: 5, keys_there: 7 }
        - { node: "h:3", slot: 2, direction: migrating, peer: "h:4", partner_open: 1, keys_here: 5, keys_there: 7 }
        - { node: "h:4", slot: 3, direction: migrating, peer: "h:9", partner_open: 1, keys_here: 5, keys_there: 7 }
        - { node: "h:5", slot: 4, direction: migrating, peer: "h:4", partner_open: 1, keys_here: 5, keys_there: 0 }
        - { node: "h:6", slot: 5, direction: migrating, peer: "h:5", partner_open: 1, keys_here: 5, keys_there: 1 }
      node: [{ node: "h:1", role: master }, { node: "h:3", role: master }, { node: "h:4", role: master },
        { node: "h:5", role: master }, { node: "h:6", role: master }]
      command_stat:
        - { node: "h:2", command: restore-asking, calls: 7 }
        - { node: "h:4", command: restore-asking, calls: 7 }
        - { node: "h:9", command: restore-asking, calls: 7 }
      client:
        - { node: "h:1", command: get, idle_seconds: 9 }
        - { node: "h:2", command: restore-asking, idle_seconds: 8 }
        - { node: "h:3", command: cluster|getkeysinslot, idle_seconds: 60 }
        - { node: "h:4", command: get, idle_seconds: 9 }
        - { node: "h:5", command: get, idle_seconds: 9 }
        - { node: "h:6", command: get, idle_seconds: 9 }
    expect: [{ slot: 1, lasting: 0 }, { slot: 2, lasting: 0 }, { slot: 3, lasting: 0 }, { slot: 4, lasting: 0 },
      { slot: 5, lasting: 0 }]
  - name: one half only, which is another finding
    given:
      open_slot:
        - { node: "h:9001", slot: 42, direction: migrating, peer_id: bb, peer: "h:9002", partner_open: 0, keys_here: 5,
            keys_there: 0 }
      node: [{ node: "h:9001", id: aa, role: master }]
    expect: []
  - name: the keys could not be counted
    given:
      open_slot: [{ node: "h:9001", slot: 42, direction: migrating, peer_id: bb, peer: "h:9002", partner_open: 1 }]
      node: [{ node: "h:9001", id: aa, role: master }]
    expect: []
  - name: MIGRATE was renamed on the source
    given:
      open_slot: [{ node: "h:9001", slot: 42, direction: migrating, partner_open: 1, keys_here: 5, keys_there: 0 }]
      node: [{ node: "h:9001", role: master }]
      missing_command: [{ node: "h:9001", command: migrate }]
    expect: [{ case: migrate_disabled }]
  - name: stated in pasted text or a log (slots-open)
    given:
      reported_fault:
        - { node: "h:1", kind: slots-open, slots: "5", text: x }
        - { node: "h:9", kind: other, slots: "5", text: x }
    expect: [{ case: reported, node: "h:1" }]
  - name: several slots are one finding
    given:
      open_slot:
        - { node: "h:1", slot: 42, direction: migrating, peer_id: bb, peer: "h:2", partner_open: 1, keys_here: 2,
            keys_there: 1 }
        - { node: "h:1", slot: 44, direction: migrating, peer_id: bb, peer: "h:2", partner_open: 1, keys_here: 2,
            keys_there: 1 }
      node: [{ node: "h:1", role: master }]
    expect: [{ case: many, slot: 42, slots: "42,44", keys_here: 4 }]
  - name: a replica repeats the open slot, and the commands of other nodes are unrelated
    given:
      open_slot:
        - { node: "h:1", slot: 42, direction: migrating, peer: "h:2", partner_open: 1, keys_here: 5, keys_there: 7 }
        - { node: "h:4", slot: 42, direction: migrating, peer: "h:2", partner_open: 1, keys_here: 5, keys_there: 7 }
      node: [{ node: "h:1", role: master }, { node: "h:4", role: replica }]
      missing_command: [{ node: "h:1", command: flushall }, { node: "h:3", command: migrate }]
      command_stat: [{ node: "h:3", command: migrate, calls: 9 }]
    expect: [{ node: "h:1", progress: 5/7, severity: null, case: null }]
  - name: only the commands that have moved keys count as progress
    given:
      open_slot:
        - { node: "h:1", slot: 42, direction: migrating, peer: "h:2", partner_open: 1, keys_here: 5, keys_there: 7 }
      node: [{ node: "h:1", role: master }]
      command_stat:
        - { node: "h:1", command: migrate, calls: 9, failed: 2 }
        - { node: "h:1", command: del, calls: 100 }
        - { node: "h:2", command: restore, calls: 1 }
    expect: [{ progress: 8 }]
  - name: requests fail with TRYAGAIN
    given:
      open_slot:
        - { node: "h:1", slot: 42, direction: migrating, partner_open: 1, keys_here: 5, keys_there: 7,
            fails_requests: 1 }
      node: [{ node: "h:1", role: master }]
    expect: [{ severity: error }]
  - name: the keys could be counted on one side only
    given:
      open_slot:
        - { node: "h:1", slot: 42, direction: migrating, partner_open: 1, keys_here: 5 }
        - { node: "h:1", slot: 43, direction: migrating, partner_open: 1, keys_there: 5 }
      node: [{ node: "h:1", role: master }]
    expect: []
  - name: the target runs an older version
    given:
      open_slot: &stalled
        - { node: "h:1", slot: 42, direction: migrating, peer: "h:2", partner_open: 1, keys_here: 5, keys_there: 0 }
      node: [{ node: "h:1", role: master, rdb_version: 12 }, { node: "h:2", rdb_version: 10 }]
    expect: [{ case: older_target }]
  - name: MIGRATE was sent without a password, and an application once got BUSYKEY
    given:
      open_slot: *stalled
      node: &nodes [{ node: "h:1", role: master, rdb_version: 10 }, { node: "h:2", rdb_version: 12 }]
      command_stat: &rejected
        - { node: "h:1", command: migrate, calls: 3, failed: 3 }
        - { node: "h:2", command: restore-asking, calls: 0, rejected: 3, failed: 0 }
        - { node: "h:2", command: restore, calls: 1, rejected: 0, failed: 1 }
      error_stat:
        - { node: "h:2", error: NOAUTH, count: 3 }
        - { node: "h:2", error: BUSYKEY, count: 1 }
        - { node: "h:1", error: OOM, count: 1 }
    expect: [{ case: login, reason: login }]
  - name: the target is out of memory, and a client once lacked a password, so the cause is unknown
    given:
      open_slot: *stalled
      node: *nodes
      command_stat: *rejected
      error_stat: [{ node: "h:2", error: NOAUTH, count: 1 }, { node: "h:2", error: OOM, count: 3 }]
    expect: [{ case: null, reason: unknown }]
  - name: the target has a key already
    given:
      open_slot: *stalled
      node: *nodes
      command_stat:
        - { node: "h:1", command: migrate, calls: 1, failed: 1 }
        - { node: "h:2", command: restore-asking, calls: 1, rejected: 0, failed: 1 }
      error_stat: [{ node: "h:2", error: BUSYKEY, count: 1 }]
    expect: [{ reason: busy_key }]
  - name: the errors of the target are from the migration of another source
    given:
      open_slot: *stalled
      node: *nodes
      command_stat:
        - { node: "h:1", command: migrate, calls: 1, failed: 0 }
        - { node: "h:1", command: get, calls: 1, failed: 1 }
        - { node: "h:3", command: migrate, calls: 1, failed: 1 }
        - { node: "h:2", command: restore-asking, calls: 1, rejected: 0, failed: 1 }
      error_stat: [{ node: "h:2", error: BUSYKEY, count: 1 }]
    expect: [{ reason: unknown }]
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
      redirect: [{ kind: ask }]
    expect: [{ reason: io, target: null }]
  - name: in a capture, MIGRATE fails between standalone servers
    given:
      traffic_error: [{ client: c, node: "h:1", command: MIGRATE, code: IOERR, last_frame: 9 }]
      traffic_command: [{ client: c, node: "h:1", command: MIGRATE, first_frame: 5, last_frame: 5 }]
    expect: []
  - name: the slot in an error message is open
    given:
      complaint: [{ slot: 7 }]
      open_slot: [{ node: "h:1", slot: 7, direction: migrating, partner_open: 0 }]
    expect: [{ case: affects_client, retried: 0 }]
