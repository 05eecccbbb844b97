tests:
  - name: a rollback to Redis 7.2 needs Valkey 9.1 and no hash field TTLs
    given:
      upgrade: [{ flavour: redis, name: Redis 7.2, rdb_version: 11 }]
      node:
        - { node: "h:1", role: master, flavour: valkey, version: 9.1.0, version_num: 90100, rdb_version: 80 }
        - { node: "h:2", role: master, flavour: valkey, version: 9.1.0, version_num: 90100, rdb_version: 80 }
        - { node: "h:3", role: replica, flavour: valkey, version: 9.1.0, version_num: 90100, rdb_version: 80 }
        - { node: "h:4", role: master, flavour: valkey, version: 9.0.3, version_num: 90003, rdb_version: 80 }
        - { node: "h:5", role: master, flavour: redis, version: 10.0.0, version_num: 100000, rdb_version: 14 }
      keyspace:
        - { node: "h:1", field_expires: 0 }
        - { node: "h:2", field_expires: 1 }
        - { node: "h:3", field_expires: 1 }
        - { node: "h:4", field_expires: 1 }
    expect: [{ node: "h:4" }, { node: "h:5" }, { case: hash_field_ttls, node: "h:2", hashes: 1 }]
  - name: from Valkey 9.1 to Redis 7.0
    given:
      upgrade: [{ flavour: redis, name: Redis 7.0, rdb_version: 10 }]
      node: [{ node: "h:1", role: master, flavour: valkey, version: 9.1.0, version_num: 90100, rdb_version: 80 }]
      keyspace: [{ node: "h:1", field_expires: 1 }]
    expect: [{ node: "h:1", rdb: 80 }]
  - name: from Redis 8.2 to Valkey 9.1
    given:
      upgrade: [{ flavour: valkey, name: Valkey 9.1, rdb_version: 80 }]
      node: [{ node: "h:1", role: master, flavour: redis, version: 8.2.3, rdb_version: 12 }]
    expect: [{ node: "h:1", rdb: 12 }]
  - name: back to an older Redis, and from Valkey 9 to Redis
    given:
      upgrade: [{ flavour: redis, name: Redis 7.0.15, rdb_version: 10 }]
      node:
        - { node: "h:1", role: master, flavour: redis, version: 7.4.0, rdb_version: 12 }
        - { node: "h:2", role: master, flavour: valkey, version: 9.0.0, rdb_version: 80 }
    expect: [{ node: "h:1" }, { node: "h:2" }]
  - name: from Redis 7.0 and Valkey 8.1 to Valkey 9.1
    given:
      upgrade: [{ flavour: valkey, name: Valkey 9.1, rdb_version: 80 }]
      node:
        - { node: "h:1", role: master, flavour: redis, version: 7.0.15, rdb_version: 10 }
        - { node: "h:2", role: master, flavour: valkey, version: 8.1.8, rdb_version: 11 }
        - { node: "h:3", role: sentinel, flavour: redis, version: 8.2.3, rdb_version: 12 }
    expect: []
  - name: from Redis 7.4 to Redis 8.2
    given:
      upgrade: [{ flavour: redis, name: Redis 8.2, rdb_version: 12 }]
      node: [{ node: "h:1", role: master, flavour: redis, version: 7.4.0, rdb_version: 12 }]
    expect: []
