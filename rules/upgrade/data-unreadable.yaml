title: The target version cannot read the data of the current version
severity: critical
applies: ">=3.0"
key: [version]
subjects: [node]
sql: |
  SELECT IIF(n.flavour = 'valkey', 'Valkey ', 'Redis ') || n.version AS version, MIN(n.node) AS node,
    COUNT(*) AS nodes, n.rdb_version AS rdb, u.name AS target, u.rdb_version AS target_rdb
  FROM upgrade AS u JOIN node AS n ON n.role <> 'sentinel'
  -- RDB versions 12 to 79 are reserved for Redis, and Valkey refuses to load these versions.
  WHERE (n.rdb_version > u.rdb_version OR u.flavour = 'valkey' AND n.rdb_version BETWEEN 12 AND 79)
    -- Since 9.1, a Valkey master can send RDB version 11 to an older replica, so a rolling downgrade is possible.
    AND (n.rdb_version >= 80 AND n.version_num >= 90100 AND u.rdb_version = 11) IS NOT 1
  GROUP BY n.flavour, n.version
message: "{target} cannot load the data of {nodes:plural(node)}, because {version} writes RDB format version {rdb}"
impact: "A rolling upgrade is not possible. An upgraded server starts without its data or fails to start, and an
  upgraded replica cannot sync."
explain: |
  Files, full syncs and MIGRATE use the RDB format. A server can read older RDB versions of the same product, but not
  newer ones. Redis and Valkey share the RDB versions up to 11 (Redis 7.2, Valkey 8.1). The formats used since Redis 7.4
  and Valkey 9.0 are mutually incompatible.
  A Valkey 9.1.0 master can still send version 11 to a replica, unless a hash field has a TTL.
topics: [upgrade]
evidence:
  - { source: "{node} {version}", text: "writes RDB version {rdb}" }
  - { source: "{target}", text: "reads RDB versions up to {target_rdb}" }
falsepositives:
  - "Valkey 8.1 and later can load the data with rdb-version-check relaxed, provided that it uses no Redis-only
    features."
references: ["src/rdb.h", "redis/redis#14064"]
fix:
  - advice:
      - text: Set up separate servers with {target}. Migrate the data with a tool that reads and rewrites each key, or
          let the application write to both deployments for a while.
      - text: Alternatively, set aof-use-rdb-preamble to "no" and rewrite the AOF. Then load that AOF into the new
          servers.
cases:
  hash_field_ttls:
    key: [node]
    sql: |
      SELECT k.node AS node, SUM(k.field_expires) AS hashes, u.name AS target
      FROM upgrade AS u
      JOIN node AS n ON n.role = 'master' AND n.version_num >= 90100
      JOIN keyspace AS k ON k.node = n.node AND k.field_expires > 0
      WHERE u.rdb_version = 11
      GROUP BY k.node
    message: "{target} cannot load the data of {node:node}, where {hashes:plural(hash has|hashes have)} field TTLs"
    impact: "A rollback is not possible while any hash field has a TTL."
    evidence: [{ source: "{node} INFO keyspace", text: "keys_with_volatile_items={hashes}" }]
    fix:
      - advice:
          - text: Stop the application from setting TTLs on hash fields. Then remove the existing TTLs with HPERSIST, or
              wait until the fields have expired.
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
