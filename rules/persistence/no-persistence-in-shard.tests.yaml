tests:
  - name: the other shard saves
    given:
      shard: [{ master: "h:9001", replicas: 1 }, { master: "h:9002", replicas: 0 }]
      member:
        - { node: "h:9001", role: master }
        - { node: "h:9002", role: master }
        - { node: "h:9004", role: replica, master: "h:9001" }
      persistence:
        - { node: "h:9001", aof_enabled: 0 }
        - { node: "h:9002", aof_enabled: 1 }
        - { node: "h:9004", aof_enabled: 0 }
      config:
        - { node: "h:9001", name: save, value: "", origin: live }
        - { node: "h:9002", name: save, value: "", origin: live }
        - { node: "h:9004", name: save, value: "", origin: live }
      node: [{ node: "h:9001", keys: 5 }, { node: "h:9002", keys: 5 }]
    expect: [{ master: "h:9001", keys: 5, shards_that_keep: 1 }]
  - name: nobody saves a million keys that never expire
    given:
      shard: [{ master: "h:9001", replicas: 0 }]
      member: [{ node: "h:9001", role: master }]
      persistence: [{ node: "h:9001", aof_enabled: 0 }]
      config: [{ node: "h:9001", name: save, value: "", origin: live }]
      memory: [{ node: "h:9001", policy: noeviction }]
      keyspace: [{ node: "h:9001", database: 0, keys: 1000000, expires: 10 }]
      node: [{ node: "h:9001", keys: 1000000 }]
    expect: [{ master: "h:9001", expires: 10 }]
  - name: a cache by design
    given:
      shard: [{ master: "h:9001", replicas: 0 }, { master: "h:9002", replicas: 0 }]
      member: [{ node: "h:9001", role: master }, { node: "h:9002", role: master }]
      persistence: [{ node: "h:9001", aof_enabled: 0 }, { node: "h:9002", aof_enabled: 0 }]
      config:
        - { node: "h:9001", name: save, value: "", origin: live }
        - { node: "h:9002", name: save, value: "", origin: live }
      memory: [{ node: "h:9001", policy: allkeys-lru }, { node: "h:9002", policy: noeviction }]
      keyspace: [{ node: "h:9002", database: 0, keys: 1000000, expires: 990000 }]
      node: [{ node: "h:9001", keys: 1000000 }, { node: "h:9002", keys: 1000000 }]
    expect: []
  - name: the replica saves, or could not be asked
    given:
      shard: [{ master: "h:9001", replicas: 1 }, { master: "h:9002", replicas: 1 }]
      member:
        - { node: "h:9001", role: master }
        - { node: "h:9002", role: master }
        - { node: "h:9004", role: replica, master: "h:9001" }
        - { node: "h:9005", role: replica, master: "h:9002" }
      persistence:
        - { node: "h:9001", aof_enabled: 0 }
        - { node: "h:9002", aof_enabled: 0 }
        - { node: "h:9004", aof_enabled: 0 }
      config:
        - { node: "h:9001", name: save, value: "", origin: live }
        - { node: "h:9002", name: save, value: "", origin: live }
        - { node: "h:9004", name: save, value: "60 1", origin: live }
      save_point: [{ node: "h:9004", seconds: 60, changes: 1 }]
      node: [{ node: "h:9001", keys: 5 }, { node: "h:9002", keys: 5 }]
    expect: []
