tests:
  - name: memory without eviction, and connections of a replica
    given:
      node: [{ node: "a:1", state: answered, role: master }, { node: "b:1", state: answered, role: replica }]
      memory: [{ node: "a:1", policy: volatile-lru }]
      keyspace:
        - { node: "a:1", database: 0, keys: 100, expires: 1 }
        - { node: "b:1", database: 0, keys: 900, expires: 900 }
      client: [{ node: "b:1", host: app, kind: normal, flags: N }, { node: "a:1", host: x, kind: normal, flags: N }]
      growth:
        - { node: "a:1", resource: memory, amount: 1, per_minute: 1, seconds_left: 400, seconds: 90 }
        - { node: "b:1", resource: connections, amount: 1, per_minute: 1, seconds_left: 400, seconds: 90 }
    expect: [{ node: "a:1", case: null }, { node: "b:1", case: connections, client_host: app }]
  - name: caches, a replica, a distant limit and a short look
    given:
      node:
        - { node: "a:1", state: answered, role: master }
        - { node: "b:1", state: answered, role: replica }
        - { node: "c:1", state: answered, role: master }
      memory:
        - { node: "a:1", policy: allkeys-lru }
        - { node: "b:1", policy: noeviction }
        - { node: "c:1", policy: volatile-lru }
      keyspace: [{ node: "c:1", database: 0, keys: 100, expires: 30 }]
      growth:
        - { node: "a:1", resource: memory, amount: 1, per_minute: 1, seconds_left: 400, seconds: 90 }
        - { node: "b:1", resource: memory, amount: 1, per_minute: 1, seconds_left: 400, seconds: 90 }
        - { node: "c:1", resource: memory, amount: 1, per_minute: 1, seconds_left: 400, seconds: 90 }
        - { node: "a:1", resource: connections, amount: 1, per_minute: 1, seconds_left: 9000, seconds: 90 }
        - { node: "b:1", resource: connections, amount: 1, per_minute: 1, seconds_left: 400, seconds: 5 }
    expect: []
  - name: a subscriber falls behind; others have no limit, a distant one, or were seen too briefly
    given:
      output_limit:
        - { node: "a:1", kind: pubsub, hard_bytes: 3000 }
        - { node: "a:1", kind: normal, hard_bytes: 0 }
        - { node: "b:1", kind: pubsub, hard_bytes: 900000 }
        - { node: "c:1", kind: pubsub, hard_bytes: 3000 }
      growth:
        - { node: "a:1", resource: buffer, amount: 1000, per_minute: 500, seconds: 40, client_kind: pubsub }
        - { node: "a:1", resource: buffer, amount: 1000, per_minute: 500, seconds: 40, client_kind: normal }
        - { node: "b:1", resource: buffer, amount: 1000, per_minute: 500, seconds: 40, client_kind: pubsub }
        - { node: "c:1", resource: buffer, amount: 1000, per_minute: 500, seconds: 5, client_kind: pubsub }
    expect: [{ node: "a:1", case: buffer, seconds_left: 240 }]
