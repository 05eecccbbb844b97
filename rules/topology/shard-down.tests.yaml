tests:
  - name: it had no replica, and no live master is empty
    given:
      shard: [{ master: "h:1", slot_count: 9, replicas: 0, live_replicas: 0, master_alive: 0 }]
      member:
        - { node: "h:2", role: master, slot_count: 9, answered: 1 }
        - { node: "h:3", role: replica, slot_count: 0, answered: 1 }
        - { node: "h:4", role: master, slot_count: 0, answered: 0 }
    expect: [{ together: none }]
  - name: it had no replica, while a master is empty
    given:
      shard: [{ master: "h:1", slot_count: 9, replicas: 0, live_replicas: 0, master_alive: 0 }]
      member: [{ node: "h:2", role: master, slot_count: 0, answered: 1 }]
    expect: [{ together: idle_master }]
