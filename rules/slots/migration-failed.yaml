title: A slot migration between servers has failed
severity: warning
applies: ">=8.4"
for: cluster
key: [source, target]
subjects: { source: from, target: to }
sql: |
  WITH move AS (
    SELECT m.name AS name, m.slots AS slots, m.age_seconds AS age_seconds, m.text AS text, m.node AS teller,
      -- The target answers a command that it may not run, and the source takes that answer for garbage.
      CASE WHEN m.cause = 'stream' AND EXISTS (SELECT 1 FROM (SELECT 1) LEFT JOIN acl_log AS a
        WHERE a.node IN (m.node, p.node) AND a.reason = 'command' AND a.user IN (SELECT c.value FROM (SELECT 1) LEFT JOIN config AS c WHERE c.name = 'masteruser')
          AND ABS(a.age_seconds - m.age_seconds) < 60) THEN 'right'
        -- Redis logs in with the cluster's internal secret, which older servers take for a wrong password.
        WHEN m.cause = 'login' AND i.node IS NOT NULL THEN 'version'
        ELSE m.cause END AS cause,
      i.node AS importer,
      CASE m.direction WHEN 'export' THEN m.node ELSE COALESCE(p.node, m.peer_id) END AS source,
      CASE m.direction WHEN 'export' THEN COALESCE(p.node, m.peer_id) ELSE m.node END AS target
    FROM slot_migration AS m
    LEFT JOIN member AS p ON p.id = m.peer_id
    -- A Redis target repeats a failed import until it works or is cancelled.
    LEFT JOIN slot_migration AS i ON i.name = m.name AND i.direction = 'import' AND i.cause IS NOT 'cancelled'
      AND i.node IN (SELECT n.node FROM node AS n WHERE n.flavour = 'redis')
    WHERE m.cause <> 'cancelled' AND m.age_seconds < 86400
      -- Replicas repeat their master's entry, without the other end.
      AND m.peer_id <> ''
      AND NOT EXISTS (
        SELECT 1 FROM slot_migration AS d WHERE d.result = 'done' AND d.slots = m.slots AND d.age_seconds <= m.age_seconds
      )
  )
  SELECT m.source AS source, m.target AS target, m.slots AS slots, m.text AS text, m.teller AS teller, m.cause AS cause,
    m.age_seconds AS age_seconds, m.age_seconds + 1 AS since_seconds, COUNT(DISTINCT m.name) AS times,
    m.importer AS importer, CASE WHEN m.importer IS NOT NULL THEN m.name END AS task,
    IIF(m.importer IS NULL, 'the slots stay where they are, with all their keys; a reshard does not continue',
      'the target keeps retrying, so the slots may still move at any time; until then their keys stay at the source') AS effect,
    IIF(m.importer IS NULL, 'Then move the slots again.', 'The target retries by itself.') AS sequel,
    -- The newest word counts, and of both ends that of the one who knows why.
    MIN(m.age_seconds + CASE WHEN m.cause IN ('disconnected', 'other') THEN 60 ELSE 0 END) AS first,
    CASE m.cause
      WHEN 'unreachable' THEN 'one cannot connect to the other'
      WHEN 'silent' THEN 'it did not answer in time'
      WHEN 'login' THEN 'the target refuses the login of the source'
      WHEN 'version' THEN 'the source does not support CLUSTER MIGRATION'
      WHEN 'right' THEN 'the other node''s user lacks a permission there'
      WHEN 'secret' THEN 'the two have different internal secrets'
      WHEN 'command' THEN 'one of them does not know CLUSTER SYNCSLOTS'
      WHEN 'memory' THEN 'it ran out of memory'
      WHEN 'stream' THEN 'the target received a malformed stream'
      WHEN 'ownership' THEN 'slots or roles changed meanwhile'
      ELSE 'the connection was lost' END AS why,
    CASE m.cause
      WHEN 'login' THEN 'Set the same masterauth (and masteruser) on all nodes: servers log in with it.'
      WHEN 'version' THEN 'Upgrade the source to Redis 8.4 or later, or cancel the import and use redis-cli --cluster reshard. No password is wrong.'
      WHEN 'right' THEN 'Let the user of masteruser run CLUSTER SYNCSLOTS, and what ACL LOG of the target names, on every node.'
      WHEN 'secret' THEN 'Repair the cluster bus between them, over which they share the secret.'
      WHEN 'command' THEN 'Upgrade the older one, or remove rename-command for CLUSTER.'
      WHEN 'memory' THEN 'Raise maxmemory there, or move fewer slots.'
      WHEN 'stream' THEN 'Write less to these slots meanwhile, or set io-threads to 1 on the source: Valkey up to 9.1.1 garbles the stream otherwise.'
      WHEN 'ownership' THEN 'Look at CLUSTER NODES, and move the slots from their current owner.'
      ELSE 'Check that the node is running and that the other node can reach its client port.' END AS remedy
  FROM move AS m
  GROUP BY m.source, m.target
message: "{source:node} could not move slots to {target:node} ({slots:slots}): {why}"
impact: "{effect}"
explain: |
  Valkey 9 (CLUSTER MIGRATESLOTS) and Redis 8.4 (CLUSTER MIGRATION) move slots by themselves, like a replica that syncs. If anything goes
  wrong both ends discard the attempt, and nothing is lost; Redis then tries again. Both record why; the end that aborted has more detail.
  By hand: CLUSTER GETSLOTMIGRATIONS (Valkey) or CLUSTER MIGRATION STATUS ALL (Redis) on both nodes.
explains:
  - auth/logins-refused
  - auth/auth-failure-burst
evidence:
  - { source: "{teller}, {age_seconds:duration} ago", text: "{text}" }
falsepositives:
  - "Somebody has moved the slots in another way since."
references:
  - "valkey-io/valkey#4545"
  - "valkey-io/valkey#2783"
  - "redis/redis#14414"
fix:
  - advice: |
      {remedy} {sequel}
      To stop the retries:
        redis-cli -u redis://{importer} CLUSTER MIGRATION CANCEL ID {task}
tests:
  - name: the target requires a password
    given:
      slot_migration:
        - { node: "h:1", name: a, direction: export, slots: "5-9", peer_id: t, result: failed, cause: login, text: "-NOAUTH", age_seconds: 9 }
      member: [{ id: t, node: "h:2" }]
    expect: [{ source: "h:1", target: "h:2", cause: login, times: 1 }]
  - name: Redis 8.8 imports from 7.2
    given:
      slot_migration:
        - { node: "h:2", name: a, direction: import, slots: "5-9", peer_id: s, result: failed, cause: login, age_seconds: 0,
            text: "Error reply to AUTH from the source: -WRONGPASS invalid username-password pair or user is disabled." }
      member: [{ id: s, node: "h:1" }]
      node: [{ node: "h:2", flavour: redis }]
    expect: [{ source: "h:1", cause: version, importer: "h:2", task: a, sequel: The target retries by itself. }]
  - name: Valkey does not retry
    given:
      slot_migration:
        - { node: "h:2", name: a, direction: import, slots: "5-9", peer_id: s, result: failed, cause: login, age_seconds: 0 }
      member: [{ id: s, node: "h:1" }]
      node: [{ node: "h:2", flavour: valkey }, { node: "h:3", flavour: redis }]
    expect: [{ cause: login, importer: null }]
  - name: Redis does not retry what was cancelled
    given:
      slot_migration:
        - { node: "h:1", name: a, direction: export, slots: "5-9", peer_id: t, result: failed, cause: disconnected, age_seconds: 5 }
        - { node: "h:2", name: a, direction: import, slots: "5-9", peer_id: s, result: failed, cause: cancelled, age_seconds: 5 }
        - { node: "h:2", name: b, direction: import, slots: "10", peer_id: s, result: running, age_seconds: 1 }
      member: [{ id: t, node: "h:2" }, { id: s, node: "h:1" }]
      node: [{ node: "h:1", flavour: redis }, { node: "h:2", flavour: redis }]
    expect: [{ source: "h:1", importer: null }]
  - name: the target knows why, and tried twice
    given:
      slot_migration:
        - { node: "h:1", name: a, direction: export, slots: "5-9", peer_id: t, result: failed, cause: disconnected, age_seconds: 5 }
        - { node: "h:2", name: a, direction: import, slots: "5-9", peer_id: s, result: failed, cause: memory, text: OOM, age_seconds: 6 }
        - { node: "h:1", name: b, direction: export, slots: "5-9", peer_id: t, result: failed, cause: disconnected, age_seconds: 50 }
      member: [{ id: t, node: "h:2" }, { id: s, node: "h:1" }]
    expect: [{ source: "h:1", target: "h:2", cause: memory, teller: "h:2", times: 2 }]
  - name: it worked in the end, was called off, runs, or is an old story
    given:
      slot_migration:
        - { node: "h:1", name: a, direction: export, slots: "5-9", peer_id: t, result: failed, cause: login, age_seconds: 50 }
        - { node: "h:1", name: b, direction: export, slots: "5-9", peer_id: t, result: done, age_seconds: 9 }
        - { node: "h:1", name: c, direction: export, slots: "10", peer_id: t, result: failed, cause: cancelled, age_seconds: 9 }
        - { node: "h:1", name: d, direction: export, slots: "11", peer_id: t, result: running, age_seconds: 9 }
        - { node: "h:1", name: e, direction: export, slots: "12", peer_id: t, result: failed, cause: memory, age_seconds: 90000 }
      member: [{ id: t, node: "h:2" }]
    expect: []
  - name: other slots could move since, and these ones before
    given:
      slot_migration:
        - { node: "h:1", name: a, direction: export, slots: "5-9", peer_id: t, result: failed, cause: login, age_seconds: 50 }
        - { node: "h:1", name: b, direction: export, slots: "10", peer_id: t, result: done, age_seconds: 9 }
        - { node: "h:1", name: c, direction: export, slots: "5-9", peer_id: t, result: done, age_seconds: 90 }
      member: [{ id: t, node: "h:2" }]
    expect: [{ source: "h:1", times: 1 }]
