tests:
  - name: a replica repeats the open slot, and ASKING and renamed commands are unrelated
    given:
      open_slot:
        - { node: "h:1", slot: 42, direction: migrating, peer: "h:2", partner_open: 1, keys_here: 5, keys_there: 7 }
        - { node: "h:4", slot: 42, direction: migrating, peer: "h:2", partner_open: 1, keys_here: 5, keys_there: 7 }
      node: [{ node: "h:1", role: master }, { node: "h:4", role: replica }]
      missing_command: [{ node: "h:1", command: flushall }, { node: "h:3", command: migrate }]
      command_stat: [{ node: "h:3", command: asking, calls: 9 }]
    expect: [{ node: "h:1", keys_there: 7, severity: null, case: null }]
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
