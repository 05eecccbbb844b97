tests:
  - name: three and one
    given:
      shard:
        - { master: "h:9001", master_id: aa, live_replicas: 3, master_alive: 1 }
        - { master: "h:9002", master_id: bb, live_replicas: 1, master_alive: 1 }
    expect: [{ master: "h:9002", donor: "h:9001", donor_replicas: 3 }]
  - name: two and one
    given:
      shard:
        - { master: "h:9001", live_replicas: 2, master_alive: 1 }
        - { master: "h:9002", live_replicas: 1, master_alive: 1 }
    expect: []
  - name: one has none, which is another finding
    given:
      shard:
        - { master: "h:9001", live_replicas: 2, master_alive: 1 }
        - { master: "h:9002", live_replicas: 0, master_alive: 1 }
    expect: []
  - name: only the largest shard gives, and not to one whose master is down
    given:
      shard:
        - { master_alive: 1, master: "h:1", live_replicas: 4 }
        - { master_alive: 1, master: "h:2", live_replicas: 3 }
        - { master_alive: 1, master: "h:3", live_replicas: 1 }
        - { master_alive: 0, master: "h:4", live_replicas: 1 }
    expect: [{ master: "h:3", donor: "h:1" }]
