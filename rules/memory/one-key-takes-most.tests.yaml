tests:
  - name: a long queue, and a large key in a cache
    given:
      largest_key: [{ node: a, kind: list, bytes: 90, searched: 12 }, { node: b, kind: zset, bytes: 40 }]
      memory: [{ node: a, used_bytes: 100, policy: noeviction }, { node: b, used_bytes: 100, policy: allkeys-lru }]
    expect: [{ node: a, kind: list, percent: 90, severity: warning }, { node: b, severity: null }]
  - name: a large key among much other data
    given:
      largest_key: [{ node: "h:9001", kind: hash, bytes: 9000000, searched: 20000 }]
      memory: [{ node: "h:9001", used_bytes: 100000000, limit_bytes: 100000000 }]
    expect: []
