tests:
  - name: workers wait for jobs while keys are evicted
    given:
      memory: [{ node: "h:9001", policy: allkeys-lru, limit_bytes: 20971520 }]
      activity: [{ node: "h:9001", evicted_keys: 5000 }]
      rate: [{ node: "h:9001", name: evicted_keys, difference: 152.0, per_second: 76.0, window_ms: 2000 }]
      command_stat: [{ node: "h:9001", command: brpoplpush, calls: 700 }, { node: "h:9001", command: get, calls: 9 }]
    expect: [{ node: "h:9001", command: BRPOPLPUSH, calls: 700 }]
  - name: workers ask for jobs now and then
    given:
      memory: [{ node: "h:9001", policy: allkeys-lru, limit_bytes: 20971520 }]
      activity: [{ node: "h:9001", evicted_keys: 5000 }]
      rate: [{ node: "h:9001", name: evicted_keys, difference: 152.0, per_second: 76.0, window_ms: 2000 }]
      command_stat:
        - { node: "h:9001", command: rpoplpush, calls: 700 }
        - { node: "h:9001", command: brpoplpush, calls: 1 }
    expect: [{ node: "h:9001", command: RPOPLPUSH, calls: 700 }]
  - name: a cache, and a queue that refuses jobs when it is full
    given:
      memory:
        - { node: "h:9001", policy: allkeys-lru, limit_bytes: 20971520 }
        - { node: "h:9002", policy: noeviction, limit_bytes: 20971520 }
      activity: [{ node: "h:9001", evicted_keys: 5000 }, { node: "h:9002", evicted_keys: 1 }]
      rate:
        - { node: "h:9001", name: evicted_keys, difference: 152.0, per_second: 76.0, window_ms: 2000 }
        - { node: "h:9002", name: evicted_keys, difference: 152.0, per_second: 76.0, window_ms: 2000 }
      command_stat: [{ node: "h:9001", command: get, calls: 700 }, { node: "h:9002", command: brpop, calls: 700 }]
    expect: []
  - name: the node with the queue is busy and evicts nothing now; another one does
    given:
      memory: [{ node: "h:1", policy: allkeys-lru }]
      activity: [{ node: "h:1", evicted_keys: 5000 }]
      rate:
        - { node: "h:1", name: evicted_keys, difference: 0 }
        - { node: "h:1", name: keyspace_hits, difference: 90 }
        - { node: "h:2", name: evicted_keys, difference: 152 }
      command_stat: [{ node: "h:1", command: brpop, calls: 700 }]
    expect: []
  - name: a higher maxmemory must fit in the cgroup, the pod and the replica's host
    given:
      memory:
        - { node: a, used_bytes: 100000000, limit_bytes: 100000000, host_bytes: 300000000, policy: allkeys-lru }
        - { node: b, used_bytes: 100000000, limit_bytes: 100000000, host_bytes: 300000000, policy: allkeys-lru }
        - { node: c, used_bytes: 100000000, limit_bytes: 100000000, host_bytes: 300000000, policy: allkeys-lru }
        - { node: d, used_bytes: 100000000, limit_bytes: 100000000, host_bytes: 300000000, policy: allkeys-lru }
        - { node: r, used_bytes: 100000000, limit_bytes: 0, host_bytes: 300000000 }
        - { node: s, used_bytes: 100000000, limit_bytes: 0, host_bytes: 300000000 }
      host_process: [{ node: b, cgroup_limit_bytes: 160000000 }]
      pod: [{ node: c, memory_limit: 160000000 }]
      member: [{ node: r, master: d }]
      placement: [{ node: r, machine: m }, { node: s, machine: m }]
      activity:
        - { node: a, evicted_keys: 9 }
        - { node: b, evicted_keys: 9 }
        - { node: c, evicted_keys: 9 }
        - { node: d, evicted_keys: 9 }
      rate:
        - { node: a, name: evicted_keys, difference: 9 }
        - { node: b, name: evicted_keys, difference: 9 }
        - { node: c, name: evicted_keys, difference: 9 }
        - { node: d, name: evicted_keys, difference: 9 }
      command_stat:
        - { node: a, command: brpop, calls: 700 }
        - { node: b, command: brpop, calls: 700 }
        - { node: c, command: brpop, calls: 700 }
        - { node: d, command: brpop, calls: 700 }
    expect:
      - { node: a, new_maxmemory: 150000000 }
      - { node: b, new_maxmemory: null }
      - { node: c, new_maxmemory: null }
      - { node: d, new_maxmemory: null }
