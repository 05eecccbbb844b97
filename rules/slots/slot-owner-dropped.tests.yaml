tests:
  - name: a slot was deleted at its owner
    given: { slot_disowned: [{ node: "h:9001", slots: "42", slot_count: 1, observers: 5, keys: 3 }] }
    expect: [{ node: "h:9001", slots: "42", observers: 5, keys: 3, first_slot: 42, last_slot: 42 }]
  - name: all agree
    given: { member: [{ node: "h:9001", slots: "0-16383" }] }
    expect: []
