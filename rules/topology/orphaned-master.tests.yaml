tests:
  - name: its replica was moved away while others have theirs
    given:
      shard:
        - { master: "h:9001", master_id: aa, slot_count: 5461, replicas: 0, live_replicas: 0, master_alive: 1 }
        - { master: "h:9002", master_id: bb, slot_count: 5461, replicas: 2, live_replicas: 2, master_alive: 1 }
    expect: [{ master: "h:9001", master_id: aa, slot_count: 5461, replicas: 0, severity: null, donor: "h:9002" }]
  - name: all replicas of all shards died
    given:
      shard:
        - { master: "h:9001", slot_count: 5461, replicas: 1, live_replicas: 0, master_alive: 1 }
        - { master: "h:9002", slot_count: 5461, replicas: 1, live_replicas: 0, master_alive: 1 }
    expect: [{ master: "h:9001", donor: null }, { master: "h:9002" }]
  - name: no replicas anywhere, by design
    given:
      shard:
        - { master: "h:9001", slot_count: 5461, replicas: 0, live_replicas: 0, master_alive: 1 }
        - { master: "h:9002", slot_count: 5461, replicas: 0, live_replicas: 0, master_alive: 1 }
    expect: []
  - name: the master is down too, which is another finding
    given:
      shard: [{ master: "h:9001", slot_count: 5461, replicas: 1, live_replicas: 0, master_alive: 0 }]
    expect: []
  - name: one of two replicas is alive
    given:
      shard: [{ master: "h:9001", slot_count: 5461, replicas: 2, live_replicas: 1, master_alive: 1 }]
    expect: []
