tests:
  - name: over the limit, nothing may be evicted
    given:
      memory: [{ node: "h:9001", used_bytes: 1700000, evictable_overhead_bytes: 0, limit_bytes: 1, policy: noeviction }]
      node: [{ node: "h:9001", role: master }]
      error_stat: [{ node: "h:9001", error: OOM, count: 4 }]
    expect: [{ node: "h:9001", refused: 4, limit_bytes: 1 }]
  - name: a master was added and has no slots yet
    given:
      memory: [{ node: "h:9001", used_bytes: 10700000, limit_bytes: 10700000, policy: noeviction }]
      node: [{ node: "h:9001", role: master, state: answered }, { node: "h:9004", role: master, state: answered }]
      member:
        - { node: "h:9001", id: a, role: master, slot_count: 16384, observers: 2 }
        - { node: "h:9004", id: d, role: master, slot_count: 0, observers: 2 }
    expect: [{ node: "h:9001", idle: "h:9004", how: idle_master }]
  - name: the limit was lowered below the memory in use, on one of two nodes
    given:
      memory:
        - { node: "h:1", used_bytes: 9000000, limit_bytes: 5242880, policy: noeviction }
        - { node: "h:2", used_bytes: 9000000, limit_bytes: 8000000, policy: noeviction }
      node: [{ node: "h:1", role: master }, { node: "h:2", role: master }]
      log_warning:
        - { node: "h:1", text: "the new maxmemory value set via CONFIG SET (5242880) is smaller than the current" }
        - { node: "h:2", text: "the new maxmemory value set via CONFIG SET (5242880) is smaller than the current" }
    expect: [{ node: "h:1", how: lowered }, { node: "h:2", how: full }]
  - name: a volatile policy and no key with a TTL
    given:
      memory: [{ node: "h:9001", used_bytes: 2000, limit_bytes: 1000, policy: volatile-lru }]
      node: [{ node: "h:9001", role: master }]
      keyspace: [{ node: "h:9001", database: 0, keys: 10, expires: 0 }]
    expect: [{ node: "h:9001", refused: 0, evicts: volatile }]
  - name: a full cache, a replica, no limit, room left, only replica buffers above
    given:
      memory:
        - { node: "h:9001", used_bytes: 2000, limit_bytes: 1000, policy: allkeys-lru }
        - { node: "h:9002", used_bytes: 2000, limit_bytes: 1000, policy: volatile-lru }
        - { node: "h:9003", used_bytes: 2000, limit_bytes: 0, policy: noeviction }
        - { node: "h:9004", used_bytes: 2000, limit_bytes: 1000, policy: noeviction }
        - { node: "h:9005", used_bytes: 900, limit_bytes: 1000, policy: noeviction }
        - { node: "h:9006", used_bytes: 1100, evictable_overhead_bytes: 500, limit_bytes: 1000, policy: noeviction }
      node:
        - { node: "h:9001", role: master }
        - { node: "h:9002", role: master }
        - { node: "h:9003", role: master }
        - { node: "h:9004", role: replica }
        - { node: "h:9005", role: master }
        - { node: "h:9006", role: master }
      keyspace: [{ node: "h:9002", database: 0, keys: 10, expires: 5 }]
      error_stat: [{ node: "h:9005", error: OOM, count: 400 }]
    expect: []
  - name: a capture shows refused writes
    given:
      traffic_error:
        - { client: 10.0.0.9, node: "10.0.0.1:7001", command: SET, code: OOM,
            reason: command not allowed when used memory, count: 3, first_frame: 5 }
    expect: [{ case: capture, count: 3, clients: 1 }]
  - name: a script's own error, another code
    given:
      traffic_error:
        - { client: 10.0.0.9, node: "10.0.0.1:7001", command: EVAL, code: OOM, count: 3, first_frame: 5 }
        - { client: 10.0.0.9, node: "10.0.0.1:7001", command: SET, code: MISCONF,
            reason: command not allowed when used memory, count: 3, first_frame: 5 }
    expect: []
  - name: a cache that is full without a single key
    given:
      node: [{ node: "h:1", role: master, keys: 0 }]
      memory: [{ node: "h:1", used_bytes: 6745528, limit_bytes: 6291456, policy: allkeys-lru }]
      error_stat: [{ node: "h:1", error: OOM, count: 464 }]
    expect: [{ refused: 464 }]
  - name: only a replica, a dead master and a newcomer have no slots; the errors are on another node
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
  - name: large writes are rejected just below the limit; on another node, the errors have ended
    given:
      node: [{ node: a, role: master }, { node: b, role: master }]
      memory:
        - { node: a, used_bytes: 20818328, limit_bytes: 20971520, policy: noeviction }
        - { node: b, used_bytes: 20818328, limit_bytes: 20971520, policy: noeviction }
      counter: [{ node: a, name: errorstat_OOM, trend: growing }, { node: b, name: errorstat_OOM, trend: recent }]
    expect: [{ node: a }]
