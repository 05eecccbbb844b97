tests:
  - name: "needs e.node = m.node (one finding)"
    given:
      memory:
        - { node: "h:9001", used_bytes: 1700000, evictable_overhead_bytes: 0, limit_bytes: 1, policy: "noeviction" }
      node: [{ node: "h:9001", role: "master" }]
      error_stat: [{ node: "h:9005", error: "OOM", count: 4 }]
    expect: [{ node: "h:9001", refused: 0 }]
  - name: "needs e.error = 'OOM' (one finding)"
    given:
      memory:
        - { node: "h:9001", used_bytes: 1700000, evictable_overhead_bytes: 0, limit_bytes: 1, policy: "noeviction" }
      node: [{ node: "h:9001", role: "master" }]
      error_stat: [{ node: "h:9001", error: "other", count: 4 }]
    expect: [{ node: "h:9001", refused: 0 }]
  - name: "needs k.node = m.node (one finding)"
    given:
      memory:
        - { node: "h:9001", used_bytes: 2000, limit_bytes: 1000, policy: "allkeys-lru" }
        - { node: "h:9001", used_bytes: 2000, limit_bytes: 1000, policy: "volatile-lru" }
        - { node: "h:9003", used_bytes: 2000, limit_bytes: 0, policy: "noeviction" }
        - { node: "h:9004", used_bytes: 2000, limit_bytes: 1000, policy: "noeviction" }
        - { node: "h:9005", used_bytes: 900, limit_bytes: 1000, policy: "noeviction" }
        - { node: "h:9006", used_bytes: 1100, evictable_overhead_bytes: 500, limit_bytes: 1000, policy: "noeviction" }
      node:
        - { node: "h:9001", role: "master" }
        - { node: "h:9002", role: "master" }
        - { node: "h:9003", role: "master" }
        - { node: "h:9004", role: "replica" }
        - { node: "h:9005", role: "master" }
        - { node: "h:9006", role: "master" }
      keyspace: [{ node: "h:9002", database: 0, keys: 10, expires: 5 }]
      error_stat: [{ node: "h:9005", error: "OOM", count: 400 }]
    expect: [{ node: "h:9001" }]
  - name: a cache that is full without a single key
    given:
      node: [{ node: "h:1", role: master, keys: 0 }]
      memory: [{ node: "h:1", used_bytes: 6745528, limit_bytes: 6291456, policy: allkeys-lru }]
      error_stat: [{ node: "h:1", error: OOM, count: 464 }]
    expect: [{ refused: 464 }]
