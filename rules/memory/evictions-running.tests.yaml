tests:
  - name: keys with a TTL are evicted early
    given:
      memory: [{ node: "h:9001", policy: volatile-lru, limit_bytes: 1000 }]
      rate: [{ node: "h:9001", name: evicted_keys, difference: 40.0, per_second: 20.0, window_ms: 2000 }]
    expect: [{ node: "h:9001", rate: 20.0 }]
  - name: less than one eviction per second
    given:
      memory: [{ node: "h:9001", policy: volatile-lru, limit_bytes: 1000 }]
      rate: [{ node: "h:9001", name: evicted_keys, difference: 1.0, per_second: 0.25, window_ms: 4000 }]
    expect: [{ node: "h:9001", rate: 0.25 }]
  - name: a cache that is too small
    given:
      memory: [{ node: "h:9001", policy: allkeys-lru, limit_bytes: 1000 }]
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
      rate:
        - { node: "h:9001", name: evicted_keys, difference: 40.0, per_second: 20.0, window_ms: 2000 }
        - { node: "h:9001", name: keyspace_hits, difference: 90.0, per_second: 45.0, window_ms: 2000 }
        - { node: "h:9001", name: keyspace_misses, difference: 10.0, per_second: 5.0, window_ms: 2000 }
        - { node: "h:9002", name: evicted_keys, difference: 0.0, per_second: 0.0, window_ms: 2000 }
    expect: []
