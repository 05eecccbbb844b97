title: A master rejects writes because too few replicas are in sync
severity: critical
basis: observation
fix_kind: choice
client_effect: writes_fail
predicts_startup: true
key: [node]
subjects: { node: shard }
topics: [NOREPLICAS, EXECABORT, min-replicas-to-write, min-replicas-max-lag, script_rejected]
confirm: 2s
sql: |
  SELECT r.node AS node, CAST(c.value AS INTEGER) AS wanted, r.good_replicas AS good, r.replicas AS connected,
    g.value AS max_lag, s.replicas AS replicas,
    (SELECT MIN(d.node) FROM member AS d WHERE d.master = r.node AND d.answered = 0 AND d.elsewhere IS NOT 1)
      AS gone,
    r.good_replicas = s.replicas AS all_in_sync
  FROM replication AS r
  LEFT JOIN config AS c ON c.node = r.node AND c.origin = 'live' AND c.name = 'min-replicas-to-write'
  LEFT JOIN config AS g ON g.node = r.node AND g.origin = 'live' AND g.name = 'min-replicas-max-lag'
  JOIN shard AS s ON s.master = r.node
  WHERE r.node IN (SELECT w.node FROM write_refusal AS w WHERE w.reason = 'too_few_replicas')
message: >-
  {node:node} rejects all writes with NOREPLICAS, because it has too few replicas in sync (min-replicas-to-write is
  {wanted})
impact: "Clients cannot write to this master, although the server itself is healthy."
words:
  why:
    replica_left: ". A replica disconnected, and the capture does not show it reconnecting"
explain: |
  min-replicas-to-write makes a master refuse writes unless that many replicas have acknowledged within
  min-replicas-max-lag seconds. The setting limits data loss in a failover, but writes fail when too many replicas are
  down.
  To check manually: read min_slaves_good_slaves in INFO replication.
symptom_of: [redundancy]
breaks: [commands, saved_settings]
evidence:
  - { source: "connect to {gone:address}", text: "the replica is down" }
  - { node: node, info: min_slaves_good_slaves }
  - { node: node, config: min-replicas-to-write }
  - { node: node, config: min-replicas-max-lag }
falsepositives:
  - "A replica of the shard is performing its initial sync and will be counted shortly."
references:
  - "helm/charts#11565"
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
fix:
  - title: "lower min-replicas-to-write to the number of available replicas"
    risk: disruptive
    procedure: lower-min-replicas
  - advice:
      - text: Start the replica that is down.
        if: gone
        on: gone
        server: start
      - text: >-
          To accept writes now, lower min-replicas-to-write. Restore the old value once enough replicas are in sync.
          A failover in the meantime may lose recent writes.
        run: CONFIG SET min-replicas-to-write {good}
      - text: >-
          The shard has too few replicas for the old min-replicas-to-write, although all are in sync. Unless you plan to
          add replicas, persist the lower value.
        if: [in cluster, all_in_sync]
        run: CONFIG REWRITE
cases:
  in_files:
    title: A master has fewer replicas than it needs to accept writes
    basis: observation
    optional: [config_file]
    sql: |
      SELECT n.node AS node, CAST(c.value AS INTEGER) AS wanted, s.replicas AS replicas
      FROM node AS n
      JOIN shard AS s ON s.master = n.node
      JOIN config AS c ON c.node = n.node AND c.name = 'min-replicas-to-write'
      WHERE n.origin = 'predicted' AND s.replicas < CAST(c.value AS INTEGER)
        -- The file of a single server does not show its replicas.
        AND EXISTS (SELECT 1 FROM node AS o WHERE o.node <> n.node)
        AND n.node NOT IN (SELECT g.node FROM config AS g WHERE g.name = 'min-replicas-max-lag' AND g.value = '0')
        AND NOT EXISTS (SELECT 1 FROM config_file AS f JOIN node AS o ON o.node = f.node WHERE f.role_unknown = 1)
      GROUP BY n.node
    message: >-
      {node:node} will reject all writes, because too few replicas are configured (min-replicas-to-write is {wanted})
    evidence: [{ node: node, config: min-replicas-to-write }]
    fix:
      - advice:
          - text: Add replicas or lower min-replicas-to-write, unless more replicas will connect after startup.
            config: min-replicas-to-write {replicas}
  capture:
    basis: observation
    subjects: [node]
    sql: |
      SELECT e.node AS node, SUM(e.count) AS count, COUNT(DISTINCT e.client) AS clients,
        MIN(e.first_frame) AS first_frame, f.client_host AS replica, f.last_at AS left_at,
        CASE WHEN f.stream IS NULL THEN '' ELSE 'replica_left' END AS why,
        MAX(e.last_frame) AS last_frame, MIN(e.is_over) AS is_over
      FROM traffic_error AS e
      LEFT JOIN flow AS f ON f.stream = (
        SELECT MAX(r.stream) FROM flow AS r WHERE r.server = e.node AND r.kind = 'replication'
          AND r.closed_by IS NOT NULL
          AND NOT EXISTS (SELECT 1 FROM flow AS o WHERE o.server = r.server AND o.kind = 'replication'
            AND o.client_host = r.client_host AND o.last_frame > r.last_frame)
      )
      WHERE e.code = 'NOREPLICAS'
      GROUP BY e.node
    message: >-
      {node:node} rejects writes because too few replicas are in sync ({count:plural(NOREPLICAS error)}, first in frame
      {first_frame}){why}
    evidence:
      - { source: "{replica} to {node:node}", text: "replication ended at {left_at}" }
      - { source: "{node:node}", text: "-NOREPLICAS for {clients:plural(client)}: first in frame {first_frame}" }
    fix:
      - advice:
          - text: See which replicas are connected, and start the missing ones.
            run: INFO replication
          - text: >-
              To accept writes now, disable min-replicas-to-write until the replicas are back. A failover in the
              meantime may lose recent writes.
            run: CONFIG SET min-replicas-to-write 0
