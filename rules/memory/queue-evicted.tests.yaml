tests:
  - name: workers wait for jobs while keys are evicted
    given:
      memory: [{ node: "h:9001", policy: allkeys-lru, limit_bytes: 20971520 }]
      rate: [{ node: "h:9001", name: evicted_keys, difference: 152.0, per_second: 76.0, window_ms: 2000 }]
      command_stat: [{ node: "h:9001", command: brpoplpush, calls: 700 }, { node: "h:9001", command: get, calls: 9 }]
      client: [{ node: "h:9001", command: brpoplpush }]
    expect: [{ node: "h:9001", command: BRPOPLPUSH, severity: null }]
  - name: no worker is connected
    given:
      memory: [{ node: "h:9001", policy: allkeys-lru, limit_bytes: 20971520 }]
      rate: [{ node: "h:9001", name: evicted_keys, difference: 152.0, per_second: 76.0, window_ms: 2000 }]
      command_stat:
        - { node: "h:9001", command: rpoplpush, calls: 700 }
        - { node: "h:9001", command: brpoplpush, calls: 1 }
    expect: [{ node: "h:9001", command: RPOPLPUSH, severity: notice }]
  - name: a cache, and a queue that refuses jobs when it is full
    given:
      memory:
        - { node: "h:9001", policy: allkeys-lru, limit_bytes: 20971520 }
        - { node: "h:9002", policy: noeviction, limit_bytes: 20971520 }
      rate:
        - { node: "h:9001", name: evicted_keys, difference: 152.0, per_second: 76.0, window_ms: 2000 }
        - { node: "h:9002", name: evicted_keys, difference: 152.0, per_second: 76.0, window_ms: 2000 }
      command_stat: [{ node: "h:9001", command: get, calls: 700 }, { node: "h:9002", command: brpop, calls: 700 }]
    expect: []
  - name: the node with the queue is busy and evicts nothing now; another one does
    given:
      memory: [{ node: "h:1", policy: allkeys-lru }]
      rate:
        - { node: "h:1", name: evicted_keys, difference: 0 }
        - { node: "h:1", name: keyspace_hits, difference: 90 }
        - { node: "h:2", name: evicted_keys, difference: 152 }
      command_stat: [{ node: "h:1", command: brpop, calls: 700 }]
    expect: []
