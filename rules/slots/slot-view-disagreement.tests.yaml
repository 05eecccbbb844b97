tests:
  - name: it knows the owner, though other members are unknown to it or to others
    given:
      slot_disagreement: [{ observer: "h:3", slots: "42", slot_count: 1, owner: "h:1" }]
      unknown_member: [{ observer: "h:3", node: "h:2" }, { observer: "h:2", node: "h:1" }]
    expect: [{ observer: "h:3", owner: "h:1" }]
