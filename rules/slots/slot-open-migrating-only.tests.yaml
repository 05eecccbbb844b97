tests:
  - name: somebody set one side only
    given:
      open_slot:
        - { node: "h:9001", slot: 42, direction: migrating, peer_id: bb, peer: "h:9002", partner_open: 0, keys_here: 3,
            keys_there: 0 }
      node: [{ node: "h:9001", id: aa, role: master }, { node: "h:9002", id: bb, role: master }]
    expect: [{ node: "h:9001", slot: 42, peer: "h:9002", node_id: aa, keys_here: 3, keys_there: 0 }]
  - name: two slots, keys not counted
    given:
      open_slot:
        - { node: "h:9001", slot: 42, direction: migrating, peer_id: bb, peer: "h:9002", partner_open: 0 }
        - { node: "h:9001", slot: 43, direction: migrating, peer_id: bb, peer: "h:9002", partner_open: 0 }
      node: [{ node: "h:9001", id: aa, role: master }]
    expect: [{ slots: "42,43", keys_there: null }]
  - name: a reshard is running, both sides are open
    given:
      open_slot:
        - { node: "h:9001", slot: 42, direction: migrating, peer_id: bb, peer: "h:9002", partner_open: 1 }
        - { node: "h:9002", slot: 42, direction: importing, peer_id: aa, peer: "h:9001", partner_open: 1 }
      node: [{ node: "h:9001", role: master }, { node: "h:9002", role: master }]
    expect: []
  - name: the other side could not be asked
    given:
      open_slot: [{ node: "h:9001", slot: 42, direction: migrating, peer_id: bb, peer: "h:9002" }]
      node: [{ node: "h:9001", role: master }]
    expect: []
  - name: the other side is no longer a member
    given:
      open_slot: [{ node: "h:9001", slot: 42, direction: migrating, peer_id: bb, partner_open: 0 }]
      node: [{ node: "h:9001", role: master }]
    expect: []
  - name: only the importing half is there, which is another finding
    given:
      open_slot: [{ node: "h:9002", slot: 42, direction: importing, peer_id: aa, peer: "h:9001", partner_open: 0 }]
      node: [{ node: "h:9002", role: master }]
    expect: []
  - name: a replica repeats what its master shows
    given:
      open_slot: [{ node: "h:9004", slot: 42, direction: migrating, peer_id: bb, peer: "h:9002", partner_open: 0 }]
      node: [{ node: "h:9004", role: replica }]
    expect: []
  - name: several slots are one finding
    given:
      open_slot:
        - { node: "h:1", slot: 42, direction: migrating, peer_id: bb, peer: "h:2", partner_open: 0, keys_here: 2 }
        - { node: "h:1", slot: 44, direction: migrating, peer_id: bb, peer: "h:2", partner_open: 0, keys_here: 2 }
      node: [{ node: "h:1", role: master }]
    expect: [{ case: many, slot: 42, slots: "42,44", keys_here: 4 }]
