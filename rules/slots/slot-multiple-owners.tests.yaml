tests:
  - name: two claims
    given:
      slot_conflict:
        - { node: "h:9001", other: "h:9002", slots: "42", slot_count: 1, epoch: 5, other_epoch: 7, keys: 3,
            other_keys: 0 }
      node: [{ node: "h:9001", id: aa }, { node: "h:9002", id: bb }]
    expect: [{ node: "h:9001", other: "h:9002", slots: "42", keys: 3, other_id: bb, first_slot: 42 }]
  - name: one claim for each slot
    given: { member: [{ node: "h:9001", slots: "0-16383" }] }
    expect: []
  - name: in a capture, the same range on two nodes
    given:
      bus_slot_claim:
        - { node: "h1:7001", other: "h2:7001", slots: "0-5", slot_count: 6, config_epoch: 1, other_epoch: 2,
            seconds: 2.5, frame: 9 }
    expect: [{ case: capture, node: "h1:7001", other: "h2:7001", slots: "0-5", slot_count: 6, seconds: 2 }]
  - name: in a capture, the end of a move
    given:
      bus_slot_claim:
        - { node: "h1:7001", other: "h2:7001", slots: "0-5", slot_count: 6, config_epoch: 1, other_epoch: 2,
            seconds: 1.5, frame: 9 }
    expect: []
