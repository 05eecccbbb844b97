tests:
  - name: the other shard saves
    given:
      shard: [{ master: "h:1", replicas: 1 }, { master: "h:2", replicas: 1 }]
      member: [{ node: "h:4", master: "h:1" }, { node: "h:5", master: "h:2" }]
      server_status:
        - { node: "h:1", persists: 0 }
        - { node: "h:2", persists: 1 }
        - { node: "h:4", persists: 0 }
        - { node: "h:5", persists: 1 }
      node: [{ node: "h:1", keys: 5 }, { node: "h:2", keys: 5 }]
    expect: [{ master: "h:1", keys: 5, shards_that_keep: 1 }]
  - name: nobody saves a million keys that never expire
    given:
      shard: [{ master: "h:9001", replicas: 0 }]
      member: [{ node: "h:9001", role: master }]
      server_status: [{ node: "h:9001", persists: 0 }]
      memory: [{ node: "h:9001", policy: noeviction }]
      keyspace: [{ node: "h:9001", database: 0, keys: 1000000, expires: 10 }]
      node: [{ node: "h:9001", keys: 1000000 }]
    expect: [{ master: "h:9001", expires: 10 }]
  - name: a cache by design
    given:
      shard: [{ master: "h:9001", replicas: 0 }, { master: "h:9002", replicas: 0 }]
      member: [{ node: "h:9001", role: master }, { node: "h:9002", role: master }]
      server_status: [{ node: "h:9001", persists: 0 }, { node: "h:9002", persists: 0 }]
      memory: [{ node: "h:9001", policy: allkeys-lru }, { node: "h:9002", policy: noeviction }]
      keyspace: [{ node: "h:9002", database: 0, keys: 1000000, expires: 990000 }]
      node: [{ node: "h:9001", keys: 1000000 }, { node: "h:9002", keys: 1000000 }]
    expect: []
  - name: the replica saves, or its settings are unknown
    given:
      shard: [{ master: "h:1", replicas: 1 }, { master: "h:2", replicas: 1 }]
      member: [{ node: "h:4", master: "h:1" }, { node: "h:5", master: "h:2" }]
      server_status:
        - { node: "h:1", persists: 0 }
        - { node: "h:2", persists: 0 }
        - { node: "h:4", persists: 1 }
        - { node: "h:5", persists: null }
      node: [{ node: "h:1", keys: 5 }, { node: "h:2", keys: 5 }]
    expect: []
