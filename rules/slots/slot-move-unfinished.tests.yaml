tests:
  - name: only the source got the last command
    given:
      open_slot:
        - { node: "h:9002", slot: 42, direction: importing, peer_id: aa, peer: "h:9001", partner_open: 0,
            handed_over: 1, keys_here: 20, keys_there: 0 }
      node: [{ node: "h:9001", id: aa, role: master }, { node: "h:9002", id: bb, role: master }]
    expect: [{ node: "h:9002", slot: 42, peer: "h:9001", node_id: bb }]
  - name: the source has it still
    given:
      open_slot:
        - { node: "h:9002", slot: 42, direction: importing, peer_id: aa, peer: "h:9001", partner_open: 0,
            handed_over: 0, owner: "h:9001" }
      node: [{ node: "h:9001", id: aa, role: master }, { node: "h:9002", id: bb, role: master }]
    expect: []
  - name: the source moves keys
    given:
      open_slot:
        - { node: "h:9002", slot: 42, direction: importing, peer_id: aa, peer: "h:9001", partner_open: 1,
            handed_over: 1 }
      node: [{ node: "h:9001", id: aa, role: master }, { node: "h:9002", id: bb, role: master }]
    expect: []
  - name: somebody owns it
    given:
      open_slot:
        - { node: "h:9002", slot: 42, direction: importing, peer_id: aa, peer: "h:9001", partner_open: 0,
            handed_over: 1, owner: "h:9003" }
      node: [{ node: "h:9001", id: aa, role: master }, { node: "h:9002", id: bb, role: master }]
    expect: []
  - name: a replica repeats the state, and a slot was deleted instead of handed over
    given:
      open_slot:
        - { node: "h:4", slot: 42, direction: importing, partner_open: 0, handed_over: 1 }
        - { node: "h:2", slot: 43, direction: importing, partner_open: 0, handed_over: 0 }
      node: [{ node: "h:2", role: master }, { node: "h:4", role: replica }]
    expect: []
