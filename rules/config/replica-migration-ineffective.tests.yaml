tests:
  - name: switched off while one shard has two and one has none
    given:
      shard:
        - { master: "h:1", live_replicas: 0, master_alive: 1 }
        - { master: "h:2", live_replicas: 2, master_alive: 1 }
      config:
        - { node: "h:2", name: cluster-migration-barrier, value: "1", origin: live }
        - { node: "h:2", name: cluster-allow-replica-migration, value: "no", origin: live }
    expect: [{ master: "h:1", donor: "h:2", replicas: 2 }]
  - name: a barrier that nobody reaches
    given:
      shard:
        - { master: "h:1", live_replicas: 0, master_alive: 1 }
        - { master: "h:2", live_replicas: 2, master_alive: 1 }
      config: [{ node: "h:2", name: cluster-migration-barrier, value: "999", origin: live }]
    expect: [{ master: "h:1", barrier: 999 }]
  - name: nobody has a replica to give
    given:
      shard:
        - { master: "h:1", live_replicas: 0, master_alive: 1 }
        - { master: "h:2", live_replicas: 1, master_alive: 1 }
      config: [{ node: "h:2", name: cluster-migration-barrier, value: "999", origin: live }]
    expect: []
  - name: migration is on, it is a matter of seconds
    given:
      shard:
        - { master: "h:1", live_replicas: 0, master_alive: 1 }
        - { master: "h:2", live_replicas: 2, master_alive: 1 }
      config:
        - { node: "h:2", name: cluster-migration-barrier, value: "1", origin: live }
        - { node: "h:2", name: cluster-allow-replica-migration, value: "yes", origin: live }
    expect: []
  - name: the master is dead, which is another finding
    given:
      shard:
        - { master: "h:1", live_replicas: 0, master_alive: 0 }
        - { master: "h:2", live_replicas: 2, master_alive: 1 }
      config: [{ node: "h:2", name: cluster-migration-barrier, value: "999", origin: live }]
    expect: []
  - name: migration is blocked only in the donor's file and on the master without a replica
    given:
      shard: [{ master: "h:1", live_replicas: 0, master_alive: 1 }, { master: "h:2", live_replicas: 2 }]
      config:
        - { node: "h:1", name: cluster-migration-barrier, value: "9", origin: live }
        - { node: "h:1", name: cluster-allow-replica-migration, value: "no", origin: live }
        - { node: "h:2", name: cluster-migration-barrier, value: "1", origin: live }
        - { node: "h:2", name: appendonly, value: "no", origin: live }
        - { node: "h:2", name: cluster-migration-barrier, value: "9", origin: /2.conf }
        - { node: "h:2", name: cluster-allow-replica-migration, value: "no", origin: /2.conf }
    expect: []
