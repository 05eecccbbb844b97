title: A replica's version is too old to read its master's data
severity: critical
basis: observation
data_loss: true
obstacles: [no_candidate, cannot_sync]
key: [replica]
subjects: [replica, master]
sql: |
  WITH pair AS (
    SELECT l.node AS replica, l.master AS master, l.status AS status, r.flavour || ' ' || r.version AS replica_version,
      m.flavour || ' ' || m.version AS master_version, r.rdb_version AS replica_rdb, m.rdb_version AS master_rdb,
      e.text AS text, e.file AS log,
      -- Valkey can't read RDB versions 12 to 79, which are reserved for Redis.
      (m.rdb_version > r.rdb_version OR r.flavour = 'valkey' AND m.rdb_version BETWEEN 12 AND 79)
        -- Since Valkey 9.1, a master sends RDB version 11 to older replicas, unless hash fields have TTLs.
        -- A version error in the replica's log proves that the RDB file was unreadable anyway.
        AND (m.flavour = 'redis' OR m.version_num < 90100 OR e.kind IS NOT NULL OR k.node IS NOT NULL
          OR r.rdb_version < 11) AS unreadable,
      -- A link may be down for another reason, and then recover with a partial resync.
      l.status = 'down' AND (e.kind IS NOT NULL OR f.node IS NOT NULL) AS is_failing,
      CASE WHEN m.version_num / 100 > r.version_num / 100
        OR m.flavour <> r.flavour THEN NULLIF(a.replication_errors, 0) END AS rejected,
      k.field_expires AS hashes,
      -- Valkey 9 sends CLUSTER SYNCSLOTS to replicas during a slot migration.
      -- Older replicas reject the command, but still receive all keys.
      EXISTS (SELECT 1 FROM command_stat AS s WHERE s.node = l.master AND s.command = 'cluster|syncslots') AS marks
    FROM replica_link AS l
    JOIN node AS r ON r.node = l.node
    JOIN node AS m ON m.node = l.master
    LEFT JOIN log_event AS e ON e.node = l.node AND e.kind = 'rdb-version-too-new' AND e.since_start = 1
    LEFT JOIN keyspace AS k ON k.node = l.master AND k.field_expires > 0
    LEFT JOIN activity AS a ON a.node = l.node
    LEFT JOIN counter AS f ON f.node = l.master AND f.name = 'sync_full'
      AND (f.trend <> 'past' OR f.total >= 5 OR l.never_connected OR l.attached)
  )
  SELECT p.replica AS replica, p.master AS master, p.replica_version AS replica_version,
    p.master_version AS master_version, p.replica_rdb AS replica_rdb, p.master_rdb AS master_rdb, p.text AS text,
    p.log AS log, p.rejected AS rejected, SUM(p.hashes) AS hashes,
    CASE WHEN p.is_failing THEN 'cannot_load'
      WHEN p.rejected AND p.marks THEN 'marks'
      WHEN p.rejected THEN 'rejected'
      ELSE 'next_sync' END AS how,
    CASE WHEN p.is_failing IS NOT 1 AND (p.rejected IS NULL OR p.marks) THEN 'warning' END AS severity
  FROM pair AS p
  WHERE p.unreadable OR p.status = 'up' AND p.rejected
  GROUP BY p.replica
message: "{replica:node} ({replica_version}) is not fully compatible with its master {master:node} ({master_version})"
cause: "{how}"
impact: "The replica cannot keep a complete dataset. If it is promoted, the missing data will be lost."
words:
  how:
    cannot_load: the replica cannot load the RDB file, and keeps requesting a full sync
    marks: the replica has rejected replicated commands, possibly only slot migration markers
    rejected: the replica has rejected writes, but still acknowledged them
    next_sync: the next full sync will fail
explain: |
  A full sync transfers an RDB file, which has a format version: 8 with Redis 4.0, 9 with 5 and 6, 10 with 7.0, 11 with
  7.2 and Valkey up to 8, 12 with 7.4 to 8.4, 13 with 8.6, 14 with 8.8, 15 with 8.10, 17 with 8.12, 80 with Valkey 9.0
  and 81 with 9.2. A server reads older formats, but not newer ones:
  "Can't handle RDB format version". Valkey cannot read versions 12 to 79. Valkey 9.1 writes version
  11 for older replicas, as long as no hash field has a TTL. A working link does not prove compatibility, because no
  full sync is needed after a failover. A replica also skips commands with an unknown name or option, and still advances
  its offset. During an upgrade, the problem results from upgrading the masters first, or from a failover to an upgraded
  node while old replicas remain.
  To check manually: read unexpected_error_replies in INFO stats on the replica.
breaks: [full_sync, commands]
explains: [replication/copy-differs]
evidence:
  - { source: "{replica:node} {replica_version}", text: "reads RDB versions up to {replica_rdb}" }
  - { source: "{master:node} {master_version}", text: "writes RDB version {master_rdb}" }
  - { source: "{master:node} INFO keyspace", text: "{hashes:plural(hash has|hashes have)} a field with a TTL" }
  - { source: "{replica:node} INFO stats", text: "unexpected_error_replies:{rejected}" }
  - { source: "{log}", text: "{text}" }
falsepositives:
  - "A full sync has replaced the replica's data since it rejected the writes. The counter keeps its value until CONFIG
    RESETSTAT."
references:
  - "redis/redis#994"
  - "src/rdb.h"
fix:
  - advice:
      - text: Install {master_version} on the replica. Don't downgrade the master, because an older version can't load
          its data.
      - text: Start the upgraded replica without its RDB and AOF files, so that a full sync restores any rejected
          writes.
        if: rejected
cases:
  reported:
    basis: observation
    sql: |
      SELECT r.node AS replica, r.peer AS master, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'rdb-version-too-new'
    message: "{replica:node} cannot load the RDB file from its master {master:node}, because the RDB format is too new"
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: Run the same server and version on the replica as on the master. Valkey can't load the RDB format of
              Redis 7.4 and later.
