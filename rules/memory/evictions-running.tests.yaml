tests:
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
