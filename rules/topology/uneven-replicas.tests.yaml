tests:
  - name: only the largest shard gives, and not to one whose master is down
    given:
      shard:
        - { master_alive: 1, master: "h:1", live_replicas: 4 }
        - { master_alive: 1, master: "h:2", live_replicas: 3 }
        - { master_alive: 1, master: "h:3", live_replicas: 1 }
        - { master_alive: 0, master: "h:4", live_replicas: 1 }
    expect: [{ master: "h:3", donor: "h:1" }]
