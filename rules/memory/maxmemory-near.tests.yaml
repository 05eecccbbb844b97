tests:
  - name: 95 percent
    given:
      memory: [{ node: "h:9001", used_bytes: 950, limit_bytes: 1000, policy: noeviction }]
      node: [{ node: "h:9001", role: master }]
    expect: [{ node: "h:9001", percent: 95, severity: null }]
  - name: a full cache, a replica, no limit, half full
    given:
      memory:
        - { node: "h:9001", used_bytes: 999, limit_bytes: 1000, policy: allkeys-lfu }
        - { node: "h:9002", used_bytes: 999, limit_bytes: 1000, policy: noeviction }
        - { node: "h:9003", used_bytes: 999, limit_bytes: 0, policy: noeviction }
        - { node: "h:9004", used_bytes: 500, limit_bytes: 1000, policy: noeviction }
      node:
        - { node: "h:9001", role: master }
        - { node: "h:9002", role: replica }
        - { node: "h:9003", role: master }
        - { node: "h:9004", role: master }
    expect: []
  - name: of two full masters with a volatile policy, only one has keys with a TTL
    given:
      node: [{ node: "h:1", role: master }, { node: "h:2", role: master }]
      memory:
        - { node: "h:1", used_bytes: 99, limit_bytes: 100, policy: volatile-lru }
        - { node: "h:2", used_bytes: 99, limit_bytes: 100, policy: volatile-lru }
      keyspace: [{ node: "h:1", keys: 500, expires: 375 }, { node: "h:2", keys: 500, expires: 0 }]
    expect: [{ node: "h:2" }]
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
      - { node: a, new_maxmemory: 150000000, severity: error }
      - { node: b, new_maxmemory: null }
      - { node: c, new_maxmemory: null }
      - { node: d, new_maxmemory: null }
  - name: a node that has just rejected writes, and one that did so long ago
    given:
      node: [{ node: a, role: master }, { node: b, role: master }]
      memory:
        - { node: a, used_bytes: 98, limit_bytes: 100, policy: noeviction }
        - { node: b, used_bytes: 98, limit_bytes: 100, policy: noeviction }
      counter:
        - { node: a, name: errorstat_OOM, total: 72, trend: recent }
        - { node: b, name: errorstat_OOM, total: 72, trend: past }
    expect: [{ node: a, severity: error }, { node: b, severity: null }]
