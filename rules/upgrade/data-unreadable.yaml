title: The target version cannot read the data of the current version
severity: critical
applies: ">=3.0"
key: [version]
subjects: [node]
sql: |
  SELECT IIF(n.flavour = 'valkey', 'Valkey ', 'Redis ') || n.version AS version, MIN(n.node) AS node,
    COUNT(*) AS nodes, n.rdb_version AS rdb, u.name AS target, u.rdb_version AS target_rdb
  FROM upgrade AS u JOIN node AS n ON n.role <> 'sentinel'
  WHERE n.rdb_version > u.rdb_version
    -- Versions 12 to 79 are those of Redis, which Valkey refuses.
    OR u.flavour = 'valkey' AND n.rdb_version BETWEEN 12 AND 79
  GROUP BY n.flavour, n.version
message: "{target} cannot load the data of {nodes:plural(node)}, because {version} writes RDB format version {rdb}"
impact: "A rolling upgrade is not possible. An upgraded server starts without its data or fails to start, and an
  upgraded replica cannot sync."
explain: |
  Files, full syncs and MIGRATE use the RDB format. A server can read older RDB versions of the same product, but not
  newer ones. Redis and Valkey share the RDB versions up to 11 (Redis 7.2, Valkey 8.1). The formats used since Redis 7.4
  and Valkey 9.0 are mutually incompatible.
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
      - text: Alternatively, load an AOF that was rewritten with aof-use-rdb-preamble no into the new servers.
tests:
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
