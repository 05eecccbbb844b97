tests:
  - name: no limit, or a handful of large keys
    given:
      memory:
        - { node: "h:1", policy: volatile-lru, limit_bytes: 0, used_bytes: 800 }
        - { node: "h:2", policy: volatile-lru, limit_bytes: 1000, used_bytes: 800 }
      node: [{ node: "h:1", role: master }, { node: "h:2", role: master }]
      keyspace: [{ node: "h:1", keys: 10000, expires: 0 }, { node: "h:2", keys: 5, expires: 0 }]
    expect: []
