tests:
  - name: a chain
    given:
      member:
        - { id: aa, node: "h:9001", role: replica, master: "h:9007", master_id: gg, slot_count: 0, answered: 1,
            fail_votes: 0, observers: 5 }
        - { id: dd, node: "h:9004", role: replica, master_id: aa, answered: 1 }
    expect: [{ node: "h:9004", master: "h:9001", upstream: "h:9007" }]
  - name: its master was replaced while it was away
    given:
      member:
        - { id: aa, node: "h:9001", role: master, slot_count: 0, answered: 0, fail_votes: 5, observers: 5 }
        - { id: dd, node: "h:9004", role: replica, master_id: aa, answered: 1 }
    expect: [{ node: "h:9004", master: "h:9001" }]
  - name: a dead master that still owns slots waits for its election
    given:
      member:
        - { id: aa, node: "h:9001", role: master, slot_count: 100, answered: 0, fail_votes: 5, observers: 5 }
        - { id: dd, node: "h:9004", role: replica, master_id: aa, answered: 1 }
    expect: []
  - name: an empty master that is alive
    given:
      member:
        - { id: aa, node: "h:9001", role: master, slot_count: 0, answered: 1, fail_votes: 0, observers: 5 }
        - { id: dd, node: "h:9004", role: replica, master_id: aa, answered: 1 }
    expect: []
  - name: two replicas follow a replica, and one of them is down
    given:
      member:
        - { node: "h:1", id: aa, role: replica }
        - { node: "h:4", master_id: aa, answered: 1 }
        - { node: "h:5", master_id: aa, answered: 0 }
      shard: [{ master: "h:2", live_replicas: 1 }, { master: "h:3", live_replicas: 0 }]
    expect: [{ node: "h:4", lacking: "h:3" }]
  - name: nodes.conf was edited
    given:
      member:
        - { id: aa, node: "h:9001", observers: 1, answered: 1 }
        - { id: dd, node: "h:9004", master_id: zz, observers: 1, answered: 1 }
      shard: [{ master: "h:9001", master_id: aa, live_replicas: 0 }]
      node_view: [{ subject_id: dd, master_id: zz, own: 1 }]
    expect: [{ case: unknown_master, node: "h:9004", master_id: zz, lacking: "h:9001" }]
  - name: the replica alone lists it
    given:
      member:
        - { id: aa, node: "h:9001", observers: 5, answered: 1 }
        - { id: dd, node: "h:9004", master_id: zz, observers: 5, answered: 1 }
        - { id: zz, observers: 1, answered: 0 }
      node_view: [{ subject_id: dd, master_id: zz, own: 1 }]
    expect: [{ case: unknown_master, node: "h:9004", master_id: zz }]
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
    expect: [{ case: unknown_master, node: "h:4", master_id: zz }]
