tests:
  - name: promoted with a tenth of the memory
    given:
      member: [{ node: "h:2", role: master }, { node: "h:1", role: replica, master: "h:2" }]
      memory:
        - { node: "h:2", used_bytes: 38000, limit_bytes: 20000, policy: noeviction }
        - { node: "h:1", used_bytes: 38000, limit_bytes: 200000, policy: noeviction }
    expect: [{ master: "h:2", replica: "h:1", replica_limit_bytes: 200000, wanted_bytes: 200000 }]
  - name: the replica has no limit
    given:
      member: [{ node: "h:2", role: master }, { node: "h:1", role: replica, master: "h:2" }]
      memory:
        - { node: "h:2", used_bytes: 38000, limit_bytes: 20000, policy: noeviction }
        - { node: "h:1", used_bytes: 38000, limit_bytes: 0, policy: noeviction }
    expect: [{ master: "h:2", replica: "h:1", replica_limit_bytes: 0, wanted_bytes: 67108864 }]
  - name: equal limits, or room left, or a cache
    given:
      member:
        - { node: "h:2", role: master }
        - { node: "h:1", role: replica, master: "h:2" }
        - { node: "h:3", role: master }
        - { node: "h:4", role: replica, master: "h:3" }
        - { node: "h:5", role: master }
        - { node: "h:6", role: replica, master: "h:5" }
      memory:
        - { node: "h:2", used_bytes: 38000, limit_bytes: 20000, policy: noeviction }
        - { node: "h:1", used_bytes: 38000, limit_bytes: 20000, policy: noeviction }
        - { node: "h:3", used_bytes: 8000, limit_bytes: 20000, policy: noeviction }
        - { node: "h:4", used_bytes: 8000, limit_bytes: 200000, policy: noeviction }
        - { node: "h:5", used_bytes: 38000, limit_bytes: 20000, policy: allkeys-lru }
        - { node: "h:6", used_bytes: 38000, limit_bytes: 200000, policy: allkeys-lru }
    expect: []
