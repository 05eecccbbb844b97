tests:
  - name: nodes.conf was edited
    given:
      member:
        - { id: aa, node: "h:9001", observers: 1, answered: 1 }
        - { id: dd, node: "h:9004", master_id: zz, observers: 1, answered: 1 }
      shard: [{ master: "h:9001", master_id: aa, live_replicas: 0 }]
      node_view: [{ subject_id: dd, master_id: zz, own: 1 }]
    expect: [{ node: "h:9004", master_id: zz, neediest: "h:9001", neediest_id: aa }]
  - name: the replica alone lists it
    given:
      member:
        - { id: aa, node: "h:9001", observers: 5, answered: 1 }
        - { id: dd, node: "h:9004", master_id: zz, observers: 5, answered: 1 }
        - { id: zz, observers: 1, answered: 0 }
      node_view: [{ subject_id: dd, master_id: zz, own: 1 }]
    expect: [{ node: "h:9004", master_id: zz }]
  - name: the master is down, but listed
    given:
      member:
        - { id: aa, node: "h:9001", observers: 5, answered: 0 }
        - { id: dd, node: "h:9004", master_id: aa, observers: 5, answered: 1 }
      node_view: [{ subject_id: dd, master_id: aa, own: 1 }]
    expect: []
  - name: a lone node that nobody else knows
    given:
      member: [{ id: dd, node: "h:9004", master_id: zz, observers: 0, answered: 1 }]
      node_view: [{ subject_id: dd, master_id: zz, own: 1 }]
    expect: []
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
