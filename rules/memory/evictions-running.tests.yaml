tests:
  - name: keys with a TTL are evicted early
    given:
      memory: [{ node: "h:9001", policy: volatile-lru, limit_bytes: 1000 }]
      activity: [{ node: "h:9001", evicted_keys: 5000 }]
      rate: [{ node: "h:9001", name: evicted_keys, difference: 40.0, per_second: 20.0, window_ms: 2000 }]
    expect: [{ node: "h:9001", rate: 20 }]
  - name: a cache that is too small
    given:
      memory: [{ node: "h:9001", policy: allkeys-lru, limit_bytes: 1000 }]
      activity: [{ node: "h:9001", evicted_keys: 5000 }]
      rate:
        - { node: "h:9001", name: evicted_keys, difference: 40.0, per_second: 20.0, window_ms: 2000 }
        - { node: "h:9001", name: keyspace_hits, difference: 10.0, per_second: 5.0, window_ms: 2000 }
        - { node: "h:9001", name: keyspace_misses, difference: 90.0, per_second: 45.0, window_ms: 2000 }
    expect: [{ node: "h:9001" }]
  - name: an intentional cache, evictions of the past
    given:
      memory:
        - { node: "h:9001", policy: allkeys-lru, limit_bytes: 1000 }
        - { node: "h:9002", policy: volatile-lru, limit_bytes: 1000 }
      activity: [{ node: "h:9001", evicted_keys: 5000 }, { node: "h:9002", evicted_keys: 5000 }]
      rate:
        - { node: "h:9001", name: evicted_keys, difference: 40.0, per_second: 20.0, window_ms: 2000 }
        - { node: "h:9001", name: keyspace_hits, difference: 90.0, per_second: 45.0, window_ms: 2000 }
        - { node: "h:9001", name: keyspace_misses, difference: 10.0, per_second: 5.0, window_ms: 2000 }
        - { node: "h:9002", name: evicted_keys, difference: 0.0, per_second: 0.0, window_ms: 2000 }
    expect: []
  - name: of three caches that mostly hit, one has a lower maxmemory, one a higher one, and one another setting
    given:
      memory:
        - { node: "h:1", policy: allkeys-lru }
        - { node: "h:2", policy: allkeys-lru }
        - { node: "h:3", policy: allkeys-lru }
      activity:
        - { node: "h:1", evicted_keys: 900 }
        - { node: "h:2", evicted_keys: 40 }
        - { node: "h:3", evicted_keys: 50 }
      rate:
        - { node: "h:1", name: evicted_keys, difference: 40, per_second: 20 }
        - { node: "h:1", name: keyspace_hits, difference: 5 }
        - { node: "h:2", name: evicted_keys, difference: 40, per_second: 20 }
        - { node: "h:2", name: keyspace_hits, difference: 90 }
        - { node: "h:2", name: keyspace_misses, difference: 10 }
        - { node: "h:3", name: evicted_keys, difference: 40, per_second: 20 }
      config_drift:
        - { node: "h:1", name: maxmemory, value: "1000", usual: "2000" }
        - { node: "h:2", name: maxmemory, value: "4000", usual: "2000" }
        - { node: "h:3", name: maxclients, value: "100", usual: "10000" }
    expect: [{ node: "h:1", why: lower_limit, evicted: 900 }]
  - name: a higher maxmemory must fit in the cgroup, the pod and the replica's host
    given:
      memory:
        - { node: a, used_bytes: 100000000, limit_bytes: 100000000, host_bytes: 300000000, policy: volatile-lru }
        - { node: b, used_bytes: 100000000, limit_bytes: 100000000, host_bytes: 300000000, policy: volatile-lru }
        - { node: c, used_bytes: 100000000, limit_bytes: 100000000, host_bytes: 300000000, policy: volatile-lru }
        - { node: d, used_bytes: 100000000, limit_bytes: 100000000, host_bytes: 300000000, policy: volatile-lru }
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
    expect:
      - { node: a, new_maxmemory: 150000000 }
      - { node: b, new_maxmemory: null }
      - { node: c, new_maxmemory: null }
      - { node: d, new_maxmemory: null }
