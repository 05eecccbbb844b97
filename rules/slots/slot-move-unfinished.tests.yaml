tests:
  - name: a replica repeats the state, and a slot was deleted instead of handed over
    given:
      open_slot:
        - { node: "h:4", slot: 42, direction: importing, partner_open: 0, handed_over: 1 }
        - { node: "h:2", slot: 43, direction: importing, partner_open: 0, handed_over: 0 }
      node: [{ node: "h:2", role: master }, { node: "h:4", role: replica }]
    expect: []
