tests:
  - name: left behind
    given:
      stray_keys: [{ node: "h:9002", slots: "42", slot_count: 1, keys: 3, owner: "h:9001", importing: 0 }]
      node: [{ node: "h:9001", host: h, port: 9001 }]
    expect: [{ node: "h:9002", slots: "42", keys: 3, owner: "h:9001", owner_port: 9001, first_slot: 42 }]
  - name: being imported
    given: { stray_keys: [{ node: "h:9002", slots: "42", slot_count: 1, keys: 3, owner: "h:9001", importing: 1 }] }
    expect: []
  - name: the owner itself dropped the slot
    given:
      stray_keys: [{ node: "h:9002", slots: "42", slot_count: 1, keys: 3, importing: 0 }]
      slot_disowned: [{ node: "h:9002", slots: "42", slot_count: 1, observers: 5 }]
    expect: []
  - name: nobody owns the slot, and the keys name this node
    given:
      stray_keys: [{ node: "h:9002", slots: "42", slot_count: 1, keys: 3, importing: 0 }]
      slot_gap: [{ slots: "42", owner: "h:9002", owner_reason: keys }]
    expect: []
  - name: hidden keys while a slot is migrating to a node that does not import it
    given:
      stray_keys: [{ node: "h:2", slots: "42", keys: 3, importing: 0, hidden: 1 }]
      open_slot: [{ node: "h:1", slot: 42, direction: migrating, partner_open: 0 }]
    expect: []
  - name: hidden keys during a healthy reshard, while other nodes have lost slots
    given:
      stray_keys:
        - { node: "h:2", slots: "42", keys: 3, importing: 0, hidden: 1, owner: "h:1" }
        - { node: "h:3", slots: "43", keys: 0, importing: 0 }
      node: [{ node: "h:1", port: 1 }, { node: "h:2", port: 2 }]
      open_slot:
        - { node: "h:1", slot: 7, direction: migrating, partner_open: 1 }
        - { node: "h:3", slot: 8, direction: importing, partner_open: 0 }
      slot_disowned: [{ node: "h:1", slots: "9" }]
      slot_gap: [{ slots: "10", owner: "h:1" }]
    expect: [{ node: "h:2", owner_port: 1 }]
