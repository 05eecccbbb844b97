tests:
  - name: all slots on one master, which died
    given:
      shard: [{ master: "h:9001", slots: "0-16383", slot_count: 16384, live_replicas: 1, master_alive: 0 }]
    expect: [{ master: "h:9001", owners: 1 }]
  - name: the master has long been down
    given:
      shard: [{ master: "h:1", slot_count: 16384, live_replicas: 1, master_alive: 0 }]
      absent_member: [{ node: "h:0", lasting: 0 }, { node: "h:1", lasting: 1 }]
    expect: [{ master: "h:1", lasting: 1 }]
  - name: three owners, the election will come
    given:
      shard:
        - { master: "h:9001", slot_count: 1, live_replicas: 1, master_alive: 0 }
        - { master: "h:9002", slot_count: 1, live_replicas: 1, master_alive: 1 }
        - { master: "h:9003", slot_count: 1, live_replicas: 1, master_alive: 1 }
    expect: []
  - name: no replica is alive either, which is shard-down
    given:
      shard: [{ master: "h:9001", slot_count: 16384, live_replicas: 0, master_alive: 0 }]
    expect: []
  - name: two owners, both alive
    given:
      shard:
        - { master: "h:9001", slot_count: 1, live_replicas: 1, master_alive: 1 }
        - { master: "h:9002", slot_count: 1, live_replicas: 1, master_alive: 1 }
    expect: []
