tests:
  - name: only the replica saves
    given:
      shard: [{ master: "h:9001" }]
      persistence: [{ node: "h:9001", aof_enabled: 0 }, { node: "h:9004", aof_enabled: 1 }]
      config:
        - { node: "h:9001", name: save, value: "", origin: live }
        - { node: "h:9004", name: save, value: "", origin: live }
      member: [{ node: "h:9004", role: replica, master: "h:9001" }]
    expect: [{ master: "h:9001", replica: "h:9004" }]
  - name: a cache, nobody saves
    given:
      shard: [{ master: "h:9001" }]
      persistence: [{ node: "h:9001", aof_enabled: 0 }, { node: "h:9004", aof_enabled: 0 }]
      config:
        - { node: "h:9001", name: save, value: "", origin: live }
        - { node: "h:9004", name: save, value: "", origin: live }
      member: [{ node: "h:9004", role: replica, master: "h:9001" }]
    expect: []
  - name: a cache, a shard with snapshots and one with an AOF, whose files have other save lines
    given:
      shard: [{ master: "cache:1" }, { master: "rdb:1" }, { master: "aof:1" }]
      member:
        - { node: "cache:2", master: "cache:1" }
        - { node: "rdb:2", master: "rdb:1" }
        - { node: "aof:2", master: "aof:1" }
      persistence:
        - { node: "cache:1", aof_enabled: 0 }
        - { node: "cache:2", aof_enabled: 0 }
        - { node: "rdb:1", aof_enabled: 0 }
        - { node: "rdb:2", aof_enabled: 0 }
        - { node: "aof:1", aof_enabled: 1 }
        - { node: "aof:2", aof_enabled: 1 }
      config:
        - { node: "cache:1", name: save, value: "", origin: live }
        - { node: "cache:2", name: save, value: "60 1", origin: /etc/redis.conf }
        - { node: "cache:2", name: appendonly, value: "no", origin: live }
        - { node: "rdb:1", name: save, value: "60 1", origin: live }
        - { node: "rdb:1", name: save, value: "", origin: /etc/redis.conf }
        - { node: "rdb:2", name: save, value: "60 1", origin: live }
        - { node: "aof:1", name: save, value: "", origin: live }
    expect: []
