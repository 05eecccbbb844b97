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
    expect: [{ node: "h:9001", slot: 42, keys_here: 5, keys_there: 7, peer_port: 9002 }]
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
