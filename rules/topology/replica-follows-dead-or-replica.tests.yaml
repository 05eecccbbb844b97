tests:
  - name: two replicas follow a replica, and one of them is down
    given:
      member:
        - { node: "h:1", id: aa, role: replica }
        - { node: "h:4", master_id: aa, answered: 1 }
        - { node: "h:5", master_id: aa, answered: 0 }
      shard: [{ master: "h:2", live_replicas: 1 }, { master: "h:3", live_replicas: 0 }]
    expect: [{ node: "h:4", lacking: "h:3" }]
