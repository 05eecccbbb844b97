tests:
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
