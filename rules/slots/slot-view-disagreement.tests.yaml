tests:
  - name: an old owner in one view
    given:
      slot_disagreement:
        - { observer: "h:9003", slots: "42", slot_count: 1, seen_owner: "h:9002", owner: "h:9001", seen_epoch: 7,
            owner_epoch: 5 }
      node: [{ node: "h:9001", id: aa }]
    expect: [{ observer: "h:9003", owner: "h:9001", slots: "42", seen_owner: "h:9002", owner_id: aa, first_slot: 42 }]
  - name: nobody in one view, two ranges are one finding
    given:
      slot_disagreement:
        - { observer: "h:9003", slots: "42", slot_count: 1, owner: "h:9001" }
        - { observer: "h:9003", slots: "44-45", slot_count: 2, owner: "h:9001" }
    expect: [{ observer: "h:9003", slot_count: 3, seen_owner: null }]
  - name: it does not know the owner, another finding
    given:
      slot_disagreement: [{ observer: "h:9003", slots: "42", slot_count: 1, owner: "h:9001" }]
      unknown_member: [{ observer: "h:9003", id: aa, node: "h:9001", known_by: 4 }]
    expect: []
  - name: all agree
    given: { member: [{ node: "h:9001", slots: "0-16383" }] }
    expect: []
  - name: stated in pasted text or a log (views-differ)
    given:
      reported_fault:
        - { node: "h:1", kind: views-differ, text: x }
        - { node: "h:9", kind: other, text: x }
    expect: [{ case: reported, node: "h:1" }]
  - name: it knows the owner, though other members are unknown to it or to others
    given:
      slot_disagreement: [{ observer: "h:3", slots: "42", slot_count: 1, owner: "h:1" }]
      unknown_member: [{ observer: "h:3", node: "h:2" }, { observer: "h:2", node: "h:1" }]
    expect: [{ observer: "h:3", owner: "h:1" }]
