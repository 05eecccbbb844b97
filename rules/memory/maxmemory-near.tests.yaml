tests:
  - name: of two full masters with a volatile policy, only one has keys with a TTL
    given:
      node: [{ node: "h:1", role: master }, { node: "h:2", role: master }]
      memory:
        - { node: "h:1", used_bytes: 99, limit_bytes: 100, policy: volatile-lru }
        - { node: "h:2", used_bytes: 99, limit_bytes: 100, policy: volatile-lru }
      keyspace: [{ node: "h:1", keys: 500, expires: 500 }, { node: "h:2", keys: 500, expires: 0 }]
    expect: [{ node: "h:2" }]
