tests:
  - name: its dead master was forgotten, and still has the slots
    given:
      member: [{ node: "h:4", id: dd, answered: 1, observers: 5 }]
      node_view: [{ subject_id: dd, own: 1, role: replica, master_id: zz }]
      shard: [{ master_id: zz, slot_count: 9 }]
    expect: []
  - name: its forgotten master has no slots, and the others remember an earlier one
    given:
      member: [{ node: "h:4", id: dd, answered: 1, observers: 5 }]
      node_view:
        - { subject_id: dd, role: replica, own: 1, master_id: zz }
        - { subject_id: dd, role: replica, own: 0, master_id: yy }
      shard: [{ master_id: zz, slot_count: 0 }, { master: "h:1", slot_count: 9 }]
    expect: [{ node: "h:4", master_id: zz }]
