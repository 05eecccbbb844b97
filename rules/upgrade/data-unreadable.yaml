title: The target version cannot read the data of the current version
severity: critical
basis: observation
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
impact: "An upgraded server cannot load its RDB file. Between most such versions, a replica cannot sync either, which
  rules out a rolling upgrade."
explain: |
  Files, full syncs and MIGRATE use the RDB format. A server can read older RDB versions of the same product, but not
  newer ones. Redis and Valkey share the RDB versions up to 11 (Redis 7.2, Valkey 8.1). The formats used since Redis 7.4
  and Valkey 9.0 are mutually incompatible.
  A Valkey 9.1.0 master can still send version 11 to a replica, even to Redis 8.8, unless a hash field has a TTL.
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
      - text: Alternatively, set aof-use-rdb-preamble to "no" and rewrite the AOF. Then start the new servers from
          a copy of that AOF, with appendonly yes. This works only if {target} supports all commands in the AOF.
cases:
  hash_field_ttls:
    basis: observation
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
