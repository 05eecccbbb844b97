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
  - name: a lone server with keys that never expire
    given:
      shard: [{ master: "h:1", replicas: 0 }]
      server_status: [{ node: "h:1", persists: 0 }]
      outlook: [{ node: "h:1", obstacle: no_persistence }]
      keyspace: [{ node: "h:1", database: 0, keys: 500, expires: 10 }]
      node: [{ node: "h:1", keys: 500, cluster_enabled: 0 }]
    expect: [{ master: "h:1", expires: 10, case: alone, severity: null }]
  - name: a cache, and a shard without keys
    given:
      shard: [{ master: "h:1", replicas: 0 }, { master: "h:2", replicas: 0 }]
      server_status: [{ node: "h:1", persists: 0 }, { node: "h:2", persists: 0 }]
      outlook:
        - { node: "h:1", obstacle: no_persistence, detail: cache }
        - { node: "h:2", obstacle: no_persistence, detail: empty }
      node: [{ node: "h:1", keys: 1000000, cluster_enabled: 1 }, { node: "h:2", keys: 0, cluster_enabled: 1 }]
    expect: [{ master: "h:1", severity: notice }, { master: "h:2", severity: notice }]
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
