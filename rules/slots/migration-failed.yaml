title: An atomic slot migration has failed
severity: warning
basis: observation
applies: ">=8.4"
for: cluster
key: [source, target]
subjects: { source: from, target: to }
optional: [acl_log, authentication]
sql: |
  WITH move AS (
    SELECT m.name AS name, m.slots AS slots, m.age_seconds AS age_seconds, m.text AS text, m.node AS reporter,
      -- Check ACL LOG, because the target reports a denied command as a malformed migration stream.
      CASE WHEN m.cause = 'stream' AND EXISTS (
          SELECT 1 FROM acl_log AS l
          WHERE l.node IN (m.node, p.node) AND l.reason <> 'auth' AND ABS(l.age_seconds - m.age_seconds) < 60
            AND l.user IN (SELECT a.user FROM authentication AS a WHERE a.purpose = 'migration')
        ) THEN 'right'
        -- Redis before 8.4 does not support atomic slot migration, and reports a wrong password instead.
        WHEN m.cause = 'login' AND i.node IS NOT NULL THEN 'version'
        ELSE m.cause END AS cause,
      i.node AS importer,
      CASE m.direction WHEN 'export' THEN m.node ELSE COALESCE(p.node, m.peer_id) END AS source,
      CASE m.direction WHEN 'export' THEN COALESCE(p.node, m.peer_id) ELSE m.node END AS target
    FROM slot_migration AS m
    LEFT JOIN member AS p ON p.id = m.peer_id
    -- In Redis, the importing node retries a failed slot migration, so the operator must cancel it on that node.
    LEFT JOIN slot_migration AS i ON i.name = m.name AND i.direction = 'import' AND i.cause IS NOT 'cancelled'
      AND i.node IN (SELECT n.node FROM node AS n WHERE n.flavour = 'redis')
    WHERE m.cause <> 'cancelled' AND m.age_seconds < 86400
      -- A replica also lists its master's slot migrations. Skip these duplicates, which have an empty peer ID.
      AND m.peer_id <> ''
      AND NOT EXISTS (
        SELECT 1 FROM slot_migration AS d
        -- The migration may have been repeated in parts, so compare only the first slot.
        WHERE d.result = 'done' AND CAST(d.slots AS INTEGER) = CAST(m.slots AS INTEGER)
            AND d.age_seconds <= m.age_seconds
          -- When one node cancels a migration, the other node reports a failure. Skip these failures.
          OR d.name = m.name AND d.cause = 'cancelled' AND m.cause IN ('disconnected', 'other')
      )
  )
  SELECT m.source AS source, m.target AS target, m.slots AS slots, m.text AS text, m.reporter AS reporter,
    m.age_seconds AS age_seconds, m.age_seconds + 1 AS since_seconds, COUNT(DISTINCT m.name) AS times,
    m.importer AS importer, m.name AS task, IIF(m.importer IS NULL, NULL, 'retrying') AS "case",
    IIF(a.missing IS NULL, m.cause, 'permissions') AS cause, a.user AS user, a.missing AS permissions,
    -- Use the most recent failure, but prefer an error with a specific cause to a plain disconnect.
    MIN(m.age_seconds + IIF(m.cause IN ('disconnected', 'other'), 60, 0)) AS first
  FROM move AS m
  LEFT JOIN authentication AS a ON a.origin = m.source AND a.target = m.target AND a.purpose = 'migration'
    AND a.variant = 'running' AND m.cause IN ('right', 'stream')
  GROUP BY m.source, m.target
message: "The migration of slots {slots:slots} from {source:node} to {target:node} failed"
cause: "{cause}"
impact: "The slots and all their keys stay on the source node, and resharding does not continue."
words:
  cause:
    unreachable: "one node cannot connect to the other"
    silent: "one of the nodes did not respond in time"
    login: "the source could not authenticate to the target"
    version: "the source does not support CLUSTER MIGRATION"
    right: "the ACL user for the migration lacked a required permission"
    permissions: "the ACL user \"{user}\" lacks \"{permissions}\" on the target"
    secret: "the two nodes have different internal secrets"
    command: "one of the nodes does not support CLUSTER SYNCSLOTS"
    memory: "one of the nodes ran out of memory"
    stream: "the target received a malformed stream"
    ownership: "slot ownership or node roles changed during the migration"
    disconnected: "the connection was lost"
    other: "rcdoctor does not recognize the reported error"
explain: |
  Valkey 9 (CLUSTER MIGRATESLOTS) and Redis 8.4 (CLUSTER MIGRATION) migrate slots on the server side, in a way similar
  to replication. If an error occurs, both nodes abort the migration and no data is lost. Redis then retries. Both nodes
  record the reason, but the node that aborted first has more detail.
  In Valkey 9.0 and 9.1, the source authenticates to the target with masteruser and masterauth. That user needs
  +cluster|syncslots +select +@write ~* and access to each database with keys. Redis 8.8 needs no ACL permissions.
  To check manually: CLUSTER GETSLOTMIGRATIONS (Valkey) or CLUSTER MIGRATION STATUS ALL (Redis) on both nodes.
explains: [auth/logins-refused]
evidence:
  - { source: "{reporter}, {age_seconds:duration} ago", text: "{text}" }
falsepositives:
  - "The slots have since been migrated in another way."
references: ["valkey-io/valkey#4545", "valkey-io/valkey#2783", "redis/redis#14414"]
fix:
  - advice:
      - text: Set masterauth on the source to the target's password (TARGET_PASSWORD in the command). All nodes need the
          same masterauth and masteruser.
        if: cause = login
        on: source
        set: masterauth {TARGET_PASSWORD}
      - text: Upgrade the source to Redis 8.4 or later, or cancel the import and reshard key by key. The passwords are
          not at fault.
        if: cause = version
      - text: Grant the missing permissions on every node. A migration requires write access to all keys.
        if: permissions
        on: target.servers
        run: ACL SETUSER {user} {permissions:words}
      - on: target.servers
        run: ACL SAVE
      - text: See which commands, keys or databases were denied. If the user named in masteruser still lacks those
          permissions, grant them on every node.
        if: cause = right
        on: target
        run: ACL LOG 10
      - text: Repair the cluster bus link between the two nodes. They use that link to share the secret that
          authenticates a migration.
        if: cause = secret
      - text: Upgrade the older node, or remove the rename-command line for CLUSTER from its config file.
        if: cause = command
      - text: Raise maxmemory on the node that ran out of memory, or move fewer slots.
        if: cause = memory
      - text: Valkey up to 9.1.1 can corrupt the migration stream when it uses I/O threads. Set io-threads to 1 on the
          source, or reduce writes to these slots during the migration.
        if: cause = stream
      - text: Look up the current owner of the slots, and use that node as the source.
        if: cause = ownership
        on: reporter
        run: CLUSTER NODES
      - text: Check that both nodes are running and can reach each other's client port.
        if: cause = unreachable silent disconnected other
        rcdoctor: status {reporter}
      - text: Then start the migration again.
        if: not importer
      - text: The target retries until the import succeeds. Cancel the import for now, and start it again once the cause
          is fixed.
        if: importer
        on: importer
        run: CLUSTER MIGRATION CANCEL ID {task}
cases:
  retrying:
    impact: "The target keeps retrying, so the migration may still complete at any time. Until then, the keys stay on
      the source node."
