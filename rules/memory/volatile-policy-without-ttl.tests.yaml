tests:
  - name: one key in a hundred
    given:
      memory: [{ node: "h:9001", policy: volatile-lru, limit_bytes: 1000, used_bytes: 800 }]
      node: [{ node: "h:9001", role: master }]
      keyspace: [{ node: "h:9001", database: 0, keys: 10000, expires: 100 }]
    expect: [{ node: "h:9001", expires: 100, percent: 80, severity: notice }]
  - name: enough of them, room enough, another policy, a replica
    given:
      memory:
        - { node: "h:9001", policy: volatile-lru, limit_bytes: 1000, used_bytes: 800 }
        - { node: "h:9002", policy: volatile-lru, limit_bytes: 1000, used_bytes: 100 }
        - { node: "h:9003", policy: noeviction, limit_bytes: 1000, used_bytes: 800 }
        - { node: "h:9004", policy: volatile-lru, limit_bytes: 1000, used_bytes: 800 }
      node:
        - { node: "h:9001", role: master }
        - { node: "h:9002", role: master }
        - { node: "h:9003", role: master }
        - { node: "h:9004", role: replica }
      keyspace:
        - { node: "h:9001", database: 0, keys: 10000, expires: 9000 }
        - { node: "h:9002", database: 0, keys: 10000, expires: 100 }
        - { node: "h:9003", database: 0, keys: 10000, expires: 100 }
        - { node: "h:9004", database: 0, keys: 10000, expires: 100 }
    expect: []
  - name: no limit, or a handful of large keys
    given:
      memory:
        - { node: "h:1", policy: volatile-lru, limit_bytes: 0, used_bytes: 800 }
        - { node: "h:2", policy: volatile-lru, limit_bytes: 1000, used_bytes: 800 }
      node: [{ node: "h:1", role: master }, { node: "h:2", role: master }]
      keyspace: [{ node: "h:1", keys: 10000, expires: 0 }, { node: "h:2", keys: 5, expires: 0 }]
    expect: []
  - name: no key has a TTL
    given:
      memory: [{ node: a, policy: volatile-lru, limit_bytes: 1000, used_bytes: 800 }]
      node: [{ node: a, role: master }]
      keyspace: [{ node: a, keys: 10000, expires: 0 }]
    expect: [{ severity: null }]
