tests:
  - name: a cache that is full without a single key
    given:
      node: [{ node: "h:1", role: master, keys: 0 }]
      memory: [{ node: "h:1", used_bytes: 6745528, limit_bytes: 6291456, policy: allkeys-lru }]
      error_stat: [{ node: "h:1", error: OOM, count: 464 }]
    expect: [{ refused: 464 }]
  - name: only a replica, a dead master and a newcomer have no slots; the errors and the long TTLs are others
    given:
      memory: [{ node: "h:1", used_bytes: 9000000, limit_bytes: 9000000, policy: volatile-lru }]
      node:
        - { node: "h:1", role: master, state: answered }
        - { node: "h:2", role: replica, state: answered }
        - { node: "h:3", state: refused }
        - { node: "h:4", role: master, state: answered }
      member:
        - { node: "h:2", role: replica, slot_count: 0, observers: 2 }
        - { node: "h:3", role: master, slot_count: 0, observers: 2 }
        - { node: "h:4", role: master, slot_count: 0, observers: 1 }
      keyspace:
        - { node: "h:1", expires: 0, average_ttl_ms: 0 }
        - { node: "h:5", expires: 9, average_ttl_ms: 1700000000000 }
      error_stat: [{ node: "h:1", error: MOVED, count: 7 }, { node: "h:5", error: OOM, count: 9 }]
    expect: [{ node: "h:1", how: full, refused: 0 }]
  - name: a higher maxmemory must fit in the cgroup, the pod and the replica's host
    given:
      memory:
        - { node: a, used_bytes: 100000000, limit_bytes: 100000000, host_bytes: 300000000, policy: noeviction }
        - { node: b, used_bytes: 100000000, limit_bytes: 100000000, host_bytes: 300000000, policy: noeviction }
        - { node: c, used_bytes: 100000000, limit_bytes: 100000000, host_bytes: 300000000, policy: noeviction }
        - { node: d, used_bytes: 100000000, limit_bytes: 100000000, host_bytes: 300000000, policy: noeviction }
        - { node: r, used_bytes: 100000000, limit_bytes: 0, host_bytes: 300000000 }
        - { node: s, used_bytes: 100000000, limit_bytes: 0, host_bytes: 300000000 }
      host_process: [{ node: b, cgroup_limit_bytes: 160000000 }]
      pod: [{ node: c, memory_limit: 160000000 }]
      member: [{ node: r, master: d }]
      placement: [{ node: r, machine: m }, { node: s, machine: m }]
      node: [{ node: a, role: master }, { node: b, role: master }, { node: c, role: master }, { node: d, role: master }]
    expect:
      - { node: a, new_maxmemory: 150000000 }
      - { node: b, new_maxmemory: null }
      - { node: c, new_maxmemory: null }
      - { node: d, new_maxmemory: null }
