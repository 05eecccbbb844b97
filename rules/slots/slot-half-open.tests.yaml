tests:
  - name: the importing half is left over
    given:
      open_slot:
        - { node: "h:9002", slot: 42, direction: importing, peer_id: aa, peer: "h:9001", partner_open: 0, keys_here: 0,
            keys_there: 3, owner: "h:9003" }
      node:
        - { node: "h:9001", id: aa, role: master, host: h, port: 9001 }
        - { node: "h:9002", id: bb, role: master, host: h, port: 9002 }
        - { node: "h:9003", id: cc, role: master, host: h, port: 9003 }
    expect:
      - { node: "h:9002", slot: 42, peer: "h:9001", owner: "h:9003", effect: none, severity: warning }
  - name: nobody claims the slot, so the source of the move stands as its owner
    given:
      open_slot:
        - { node: "h:9002", slot: 42, direction: importing, peer_id: aa, peer: "h:9001", partner_open: 0, keys_here: 7 }
      node:
        - { node: "h:9001", role: master, host: h, port: 9001 }
        - { node: "h:9002", role: master, host: h, port: 9002 }
    expect: [{ node: "h:9002", owner: "h:9001", effect: keys_hidden, severity: null }]
  - name: a reshard is running, both sides are open
    given:
      open_slot:
        - { node: "h:9001", slot: 42, direction: migrating, peer_id: bb, peer: "h:9002", partner_open: 1 }
        - { node: "h:9002", slot: 42, direction: importing, peer_id: aa, peer: "h:9001", partner_open: 1 }
      node: [{ node: "h:9001", role: master }, { node: "h:9002", role: master }]
    expect: []
  - name: the other side could not be asked
    given:
      open_slot: [{ node: "h:9002", slot: 42, direction: importing, peer_id: aa, peer: "h:9001" }]
      node: [{ node: "h:9002", role: master }]
    expect: []
  - name: the other side is no longer a member
    given:
      open_slot: [{ node: "h:9002", slot: 42, direction: importing, peer_id: aa, partner_open: 0 }]
      node: [{ node: "h:9002", role: master }]
    expect: []
  - name: a replica repeats what its master shows
    given:
      open_slot: [{ node: "h:9004", slot: 42, direction: importing, peer_id: aa, peer: "h:9001", partner_open: 0 }]
      node: [{ node: "h:9004", role: replica }]
    expect: []
  - name: several slots are one finding
    given:
      open_slot:
        - { node: "h:1", slot: 42, direction: importing, peer_id: bb, peer: "h:2", partner_open: 0, keys_here: 2 }
        - { node: "h:1", slot: 44, direction: importing, peer_id: bb, peer: "h:2", partner_open: 0, keys_here: 2 }
      node: [{ node: "h:1", role: master }]
    expect: [{ case: many, slot: 42, slots: "42,44", keys_here: 4 }]
  - name: only the source was set to migrating
    given:
      open_slot:
        - { node: "h:9001", slot: 42, direction: migrating, peer_id: bb, peer: "h:9002", partner_open: 0, keys_here: 3,
            keys_there: 0 }
      node: [{ node: "h:9001", id: aa, role: master }, { node: "h:9002", id: bb, role: master }]
    expect: [{ node: "h:9001", slot: 42, peer: "h:9002", stray_keys: 0, effect: redirect_loop, severity: null }]
  - name: two slots, keys not counted
    given:
      open_slot:
        - { node: "h:9001", slot: 42, direction: migrating, peer_id: bb, peer: "h:9002", partner_open: 0 }
        - { node: "h:9001", slot: 43, direction: migrating, peer_id: bb, peer: "h:9002", partner_open: 0 }
      node: [{ node: "h:9001", id: aa, role: master }]
    expect: [{ slots: "42,43", keys_there: null }]
  - name: the tool died after it had assigned the slot on the target, so only the marker is left
    given:
      open_slot:
        - { node: "h:1", slot: 42, direction: migrating, peer: "h:2", owner: "h:2", partner_open: 0, keys_here: 0,
            keys_there: 20 }
      node: [{ node: "h:1", role: master }]
    expect: [{ effect: none, stray_keys: 0, severity: warning }]
