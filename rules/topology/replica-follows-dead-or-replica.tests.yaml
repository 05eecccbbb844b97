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
