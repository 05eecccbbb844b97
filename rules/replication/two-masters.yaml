title: Two masters in the same replication group accept writes
severity: error
basis: observation
harm: loss
blocks: [maintenance]
for: replication
key: [master, other]
subjects: { master: shard, other: node }
confirm: 2s
optional: [recorded_link, sentinel, sentinel_master, sentinel_replica, server_status]
sql: |
  WITH pair AS (
    SELECT a.node AS master, b.node AS other, b.replid2 AS history
    FROM replication AS b
    JOIN replication AS a ON a.role = 'master' AND a.node <> b.node AND (
      a.replid = b.replid2
      -- A former master that restarts from an RDB file has the same master_replid2 as the promoted replica.
      OR a.replid2 = b.replid2 AND a.replid2 GLOB '*[^0]*'
        AND (SELECT (x.uptime_seconds, x.node) < (y.uptime_seconds, y.node) FROM node AS x JOIN node AS y
          ON y.node = b.node WHERE x.node = a.node AND x.cluster_enabled = 0)
        AND NOT EXISTS (SELECT 1 FROM recorded_link AS k WHERE k.node = a.node AND k.master = b.node)
      -- A restart can erase the shared replication ID, but rcdoctor remembers each replica's master from earlier runs.
      OR a.replid2 IS NOT b.replid
        AND EXISTS (SELECT 1 FROM recorded_link AS k WHERE k.node = b.node AND k.master = a.node)
    )
    -- Allow the Sentinels 30 seconds to turn a restarted former master into a replica.
    JOIN node AS n ON n.node = a.node AND (n.uptime_seconds > 30 OR NOT EXISTS (SELECT 1 FROM sentinel AS s)
      OR EXISTS (SELECT 1 FROM sentinel_replica AS r WHERE r.replica = a.node AND r.down = 1))
    WHERE b.role = 'master'
    UNION ALL
    -- After a Sentinel failover, the old master may still run as a master and hold writes that the new master lacks.
    SELECT r.node, c.master, NULL
    FROM replication AS r
    LEFT JOIN copy AS c ON c.node = r.node
    WHERE r.role = 'master' AND c.in_master = 'lacking'
  )
  SELECT p.master AS master, p.other AS other, n.keys AS keys, o.keys AS other_keys, MAX(p.history) AS history,
    -- Sentinels demote a server that they list as a replica and can reach, about ten seconds after a failover.
    CASE WHEN EXISTS (SELECT 1 FROM sentinel_replica AS r
        JOIN sentinel_master AS m ON m.node = r.node AND m.name = r.name AND m.down = 0
        WHERE r.down = 0 AND COALESCE(r.master_role_ms, 0) < 30000
          AND (r.replica, m.master) IN (VALUES (p.master, p.other), (p.other, p.master)))
        THEN 'warning'
      -- Report diverged data only if the key counts differ, because pings also increase the replication offsets.
      WHEN c.in_master = 'lacking' AND c.holds_master = 'lacking' AND n.keys <> o.keys THEN 'critical' END AS severity,
    CASE WHEN c.in_master = 'lacking' AND c.holds_master = 'lacking' AND n.keys <> o.keys
      THEN 'diverged' ELSE '' END AS how
  FROM pair AS p
  JOIN node AS n ON n.node = p.master
  JOIN node AS o ON o.node = p.other AND o.role IS NOT 'replica'
  LEFT JOIN copy AS c ON c.node = p.master AND c.master = p.other
  WHERE NOT EXISTS (SELECT 1 FROM server_status AS t WHERE t.node IN (p.master, p.other) AND t.loading)
    -- Groups that Sentinels monitor under different names may have been seeded from the same RDB file.
    AND NOT EXISTS (SELECT 1 FROM sentinel_master AS x JOIN sentinel_master AS y ON y.name <> x.name
      WHERE x.master = p.master AND y.master = p.other)
  GROUP BY p.master, p.other
message: "{other:node} was promoted to master, but its former master {master:node} still runs as a master{how}"
impact: >-
  Clients can write to both masters. When one master is demoted, the writes that only it received will be lost.
words:
  how:
    diverged: ". Their datasets have diverged"
  reason:
    by_hand: REPLICAOF NO ONE
    sentinel: Sentinel
explain: |
  One server was a replica of the other and is now an independent master. This happens after REPLICAOF NO ONE, a restart
  without the replicaof line, or a failover while the old master could not be reached. Sentinels turn an old master into
  a replica as soon as they reach it. The clients of the old master are not notified, and their connections keep
  working. After repl-backlog-ttl seconds without replicas, a master discards both replication IDs (Redis 7.2.11), so
  only an earlier scan can then relate the two servers.
  To check manually: in INFO replication, master_replid2 of the new master equals master_replid of the old master.
breaks: [routing]
explains: [sentinel/masters-differ, sentinel/no-replica-to-promote, traffic/dangerous-command, traffic/keys-missing,
  network/address-balanced, replication/unrelated-masters]
evidence:
  - { node: master, info: role }
  - { node: other, info: role }
  - { node: other, info: master_replid2 }
falsepositives:
  - "A replica that was detached on purpose, for a test or a migration."
  - "A failover a few seconds ago."
  - "Clients that switch to the new master within a moment."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
fix:
  - advice:
      - text: If {other} was detached on purpose, leave both servers as they are. Otherwise, decide which dataset to
          keep, and move all clients to that server.
        on: master
        run: INFO keyspace
      - on: other
        run: INFO keyspace
      - text: >-
          Back up the server that you will demote, because the next step deletes its dataset. Replace DEMOTED_SERVER
          with its address.
        on: DEMOTED_SERVER
        cli: --rdb demoted-master.rdb
      - text: >-
          Once the backup is complete, make that server a replica of the master that you keep. Replace MASTER_HOST and
          MASTER_PORT with that master's address.
        on: DEMOTED_SERVER
        run: REPLICAOF {MASTER_HOST} {MASTER_PORT}
      - on: DEMOTED_SERVER
        run: CONFIG REWRITE
      # The file of the promoted server may still name its former master.
      - on: other
        run: CONFIG REWRITE
cases:
  capture:
    severity: critical
    basis: observation
    harm: now
    key: [node, other]
    subjects: { node: node, other: node }
    parameters:
      seconds: { default: 2, unit: "s", meaning: "time in which clients find the new master" }
    sql: |
      WITH pair AS (
        SELECT a.node AS node, r.master AS other, a.at AS at, a.seconds AS seconds, a.frame AS frame,
          'by_hand' AS reason
        FROM traffic_action AS a
        -- A replica announces its port only when it connects.
        -- If the capture began later, only the host identifies the replica.
        LEFT JOIN resync AS r ON r.master <> a.node AND (
          r.replica || ':' || r.replica_port = a.node
            OR r.replica_port IS NULL AND host_of(a.node) = r.replica
        )
        WHERE a.command IN ('REPLICAOF', 'SLAVEOF') AND a.name = 'no one' AND a.by_sentinel IS NOT 1
          AND a.refusal IS NULL AND r.master IS NOT NULL
        UNION ALL
        SELECT s.master, o.master, s.first_at, s.first_s, s.first_frame, 'sentinel'
        FROM traffic_sentinel AS s JOIN traffic_sentinel AS o ON o.name = s.name AND o.master <> s.master
          AND o.config_epoch < s.config_epoch
      ),
      writes AS (
        SELECT c.node AS node, c.client AS client, c.last_s AS last_s, c.first_frame AS first_frame,
          c.last_frame AS last_frame
        FROM traffic_command AS c
        WHERE c.writes = 1 AND c.errors < c.calls
          AND NOT EXISTS (SELECT 1 FROM traffic_error AS e WHERE e.node = c.node AND e.client = c.client
            AND e.code = 'READONLY')
      )
      SELECT p.node AS node, p.other AS other, p.at AS at, p.frame AS frame, p.reason AS reason, MIN(o.client) AS client
      FROM pair AS p
      JOIN writes AS n ON n.node = p.node AND n.last_s > p.seconds
      JOIN writes AS o ON o.node = p.other AND o.last_s - p.seconds >= :seconds
        -- If the writes moved from one server to the other, the former master was probably demoted out of sight.
        AND (o.last_frame < n.first_frame) IS NOT 1
      -- Skip former masters that later sync from the new master. Sentinel needs a few seconds to demote a master.
      LEFT JOIN resync AS f ON f.master = p.node AND f.frame > p.frame AND (
        f.replica || ':' || f.replica_port = p.other
          OR f.replica_port IS NULL AND host_of(p.other) = f.replica
      )
      -- Skip promoted servers that later become a replica again, because REPLICAOF NO ONE was only a temporary step.
      WHERE f.master IS NULL AND NOT EXISTS (SELECT 1 FROM resync AS m
        WHERE m.replica || ':' || m.replica_port = p.node AND m.frame > p.frame)
      GROUP BY p.node, p.other
    message: >-
      {node:node} was promoted by {reason} at {at:time}, but its former master {other:node} kept accepting writes. The
      capture shows no demotion
    evidence:
      - { source: "{node:node}, {at}", text: "promoted by {reason}: frame {frame}" }
      - { source: "{client} to {other:node}", text: "writes still succeed after the promotion" }
    fix:
      - advice:
          - text: If the former master has become a replica in the meantime, stop here. Otherwise, decide which dataset
              to keep, and move all clients to that server.
            on: other
            run: ROLE
          - text: >-
              Back up the server that you will demote, because the next step deletes its dataset. Replace DEMOTED_SERVER
              with its address.
            on: DEMOTED_SERVER
            cli: --rdb demoted-master.rdb
          - text: >-
              Once the backup is complete, make that server a replica of the master that you keep. Replace MASTER_HOST
              and MASTER_PORT with that master's address.
            on: DEMOTED_SERVER
            run: REPLICAOF {MASTER_HOST} {MASTER_PORT}
          - on: DEMOTED_SERVER
            run: CONFIG REWRITE
  reported:
    title: A server runs as a separate master without replicas
    severity: warning
    basis: inference
    rests_on: the roles in the text, which may describe unrelated servers
    sql: |
      SELECT r.peer AS master, r.node AS other, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'lone-master'
    message: "{other:node} runs as a separate master without replicas, while {master:node} is a master with replicas"
    impact: "If both servers belong to the same replication group, their clients see different data."
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: Back up any keys that you need from {other}. Only then make that server a replica of {master}, because
              the sync deletes those keys.
            on: other
            run: INFO keyspace
          - if: not in files
            rcdoctor: backup {other} backup-{other.port}
          - text: If the server always starts as a master, make its start script ask the Sentinels for the current
              master.
