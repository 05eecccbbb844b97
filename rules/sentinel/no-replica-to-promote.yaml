title: No replica can be promoted
severity: warning
basis: observation
predicts_startup: true
obstacles: [no_replica, no_candidate]
key: [name]
subjects: { master: shard }
confirm: 2s
optional: [log_event]
tables:
  obstacle:
    columns: [kind, why]
    rows:
      - [master-refuses-password, wrong_password]
      - [master-has-no-password, master_was_open]
      - [master-wants-password, no_password]
      - [master-denies-user, no_permission]
      - [master-is-protected, protected]
      - [rdb-version-too-new, newer_version]
sql: |
  WITH candidate AS (
    SELECT r.node AS node, r.name AS name, r.replica AS replica, r.priority AS priority, r.down AS down,
      r.offset AS offset,
      -- Sentinel never promotes a replica that was disconnected for over ten times down-after-milliseconds.
      r.link_status IS NOT 'ok' AND COALESCE(r.link_down_ms, 0) > m.down_after_ms * 10 + COALESCE(m.down_ms, 0) AS stale
    FROM sentinel_replica AS r
    JOIN sentinel_master AS m ON m.node = r.node AND m.name = r.name
  ),
  -- Read the reason for a failed sync from the replica's log, because the master may no longer be running.
  kept AS (
    SELECT l.node AS replica, o.why AS why, l.text AS text, MIN(l.age_seconds) AS age_seconds
    FROM log_event AS l
    JOIN obstacle AS o ON o.kind = l.kind
    WHERE l.since_start IS NOT 0 AND l.age_seconds < 86400
    GROUP BY l.node
  )
  SELECT m.name AS name, m.master AS master, MIN(m.node) AS node, COUNT(DISTINCT r.replica) AS replicas,
    MIN(r.replica) AS replica,
    CASE WHEN COUNT(r.replica) = 0 THEN 'none' WHEN MAX(r.priority) = 0 THEN 'priority'
      WHEN MAX(CASE WHEN r.down = 0 THEN r.priority END) = 0 THEN 'running_priority'
      WHEN MIN(r.stale) = 1 THEN COALESCE(MAX(k.why), 'stale') ELSE 'mixed' END AS why,
    MIN(CASE WHEN r.priority = 0 AND r.down = 0 THEN r.replica END) AS never,
    (SELECT o.replica FROM candidate AS o WHERE o.name = m.name AND o.stale = 1 AND o.down = 0
      ORDER BY o.offset DESC, o.replica LIMIT 1) AS stale,
    MIN(CASE WHEN r.stale = 1 AND r.down = 0 AND k.replica IS NULL THEN r.replica END) AS unexplained,
    MIN(CASE WHEN r.stale = 1 THEN k.replica END) AS shut_out, MAX(CASE WHEN r.stale = 1 THEN k.text END) AS text,
    MAX(CASE WHEN r.stale = 1 AND a.result IS NOT 'accepted' THEN k.why END) AS obstacle, MAX(m.down) AS master_down
  FROM sentinel_master AS m
  LEFT JOIN candidate AS r ON r.node = m.node AND r.name = m.name
  LEFT JOIN kept AS k ON k.replica = r.replica
  LEFT JOIN authentication AS a ON a.origin = k.replica AND a.target = m.master AND a.variant = 'running'
  LEFT JOIN replication AS p ON p.node = m.master
  WHERE m.may_lack_replicas IS NOT 1
  GROUP BY m.name, m.master
  HAVING SUM(COALESCE(r.priority > 0 AND r.down = 0 AND r.stale = 0, 0)) = 0
    -- Sentinel counts and promotes a replica with "replica-announced no", but does not list it.
    AND MAX(m.replicas > (SELECT COUNT(*) FROM candidate AS o WHERE o.node = m.node AND o.name = m.name)) IS NOT 1
    -- Sentinel reads the master's list of replicas only every ten seconds.
    AND NOT (COUNT(r.replica) = 0 AND COALESCE(MAX(p.replicas), 0) > 0 AND MAX(m.down) = 0)
    -- A cache without replicas uses Sentinel only for discovery, so it needs no replica to promote.
    AND NOT (COUNT(r.replica) = 0
      AND COALESCE((SELECT y.policy FROM memory AS y WHERE y.node = m.master), '') LIKE 'allkeys%')
    AND COALESCE(MIN(r.down), 0) = 0
message: "The Sentinels have no replica to promote for the master \"{name}\" ({master:node}): {why}"
impact: "If the master fails, there is no failover, and the outage continues until the master recovers."
words:
  why:
    none: the master has no replicas
    priority: all replicas have replica-priority 0
    running_priority: all running replicas have replica-priority 0
    stale: all replicas have been disconnected for too long, so their data is stale
    mixed: every replica is down, is stale or has replica-priority 0
    wrong_password: "the replicas are stale because the master rejected their masterauth"
    master_was_open: "the replicas are stale because they sent a password to a master that had none"
    no_password: "the replicas are stale because the master required a password and they have no masterauth"
    no_permission: "the replicas are stale because their user lacked replication permissions"
    protected: "the replicas are stale because the master's protected mode blocked them"
    newer_version: "the replicas are stale because they cannot read the master's newer RDB format"
explain: |
  Sentinels promote a replica that responds, whose link to the master was up recently, and whose replica-priority is not
  0. A priority of 0 prevents promotion. It is intended for a replica at a remote site, and is easily copied to all
  replicas with a configuration file. A replica with "replica-announced no" is missing from SENTINEL REPLICAS, but is
  still promoted (Redis 6.2.6, 7.2.11 and 8.6.2).
  To check manually: SENTINEL REPLICAS NAME shows slave-priority, flags and master-link-status.
symptom_of: [sentinel_discovery]
breaks: [sentinel_failover]
explains: [replication/masterauth-latent]
evidence:
  - { source: "{node:node} SENTINEL REPLICAS {name}", text: "{why}" }
  - { source: "{shut_out:node} log", text: "{text}" }
  - { node: replica, config: replica-priority }
falsepositives:
  - "A master that is monitored only so that clients can discover it."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/"
fix:
  - advice:
      - text: Add a replica on another host, using an empty server.
        if: why = none
      - text: Raise replica-priority above 0, so that the Sentinels can promote a replica.
        if: never
        on: never
        set: replica-priority 100
      - text: Give the replica the master's password (MASTER_PASSWORD in the command).
        if: obstacle = wrong_password no_password
        on: shut_out
        set: masterauth {MASTER_PASSWORD}
      - text: Clear masterauth on the replica, because the master has no password.
        if: obstacle = master_was_open
        on: shut_out
        set: masterauth ""
      - text: Find out from the replica's log why the replication link is down.
        if: [stale, not obstacle = wrong_password no_password master_was_open]
        on: stale
        server: log
      - text: >-
          The replicas have stale data, so start the master if it has an AOF. Otherwise, preview how rcdoctor would
          promote a stale replica.
        if: [stale, master_down]
        rcdoctor: fix {node} --gone {master}
      - text: Check the state of each replica, and start those that are down.
        if: [replicas, not never, not stale]
        run: SENTINEL SLAVES {name}
cases:
  reported:
    basis: observation
    key: [node]
    subjects: [node]
    sql: |
      SELECT r.node AS node, r.peer AS peer, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'no-replicas'
    message: "The Sentinel {node:node} has not discovered any replica of the master {peer:node}"
    impact: "If the master fails, no replica can be promoted."
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: Check that replicas are connected to the master, and that the Sentinel can authenticate there.
              Sentinels discover replicas only through the master.
            if: peer
            on: peer
            run: INFO replication
  capture:
    basis: observation
    subjects: [master]
    sql: |
      SELECT s.name AS name, s.master AS master, s.sentinel AS node, MIN(r.node) AS replica, MIN(r.node) AS never,
        REPLACE(GROUP_CONCAT(r.node), ',', ', ') AS replicas, MIN(r.first_frame) AS first_frame
      FROM (SELECT t.name AS name, t.master AS master, MIN(t.sentinel) AS sentinel FROM traffic_sentinel AS t
        GROUP BY t.name, t.master) AS s
      JOIN traffic_replica AS r ON r.master = s.master
      -- A failover in the capture proves that there was another replica.
      WHERE s.master NOT IN (SELECT e.subject FROM traffic_event AS e WHERE e.kind = 'sentinel_promoted')
      GROUP BY s.name, s.master
      HAVING MAX(r.priority) = 0
    message: >-
      Every replica of the master "{name}" in this capture ({replicas:node}) has replica-priority 0, so the Sentinels
      promote none of them
    evidence:
      - { source: "{replica:node} INFO replication", text: "slave_priority:0, first in frame {first_frame}" }
    fix:
      - advice:
          - text: Raise replica-priority above 0, so that the Sentinels can promote a replica.
            on: never
            set: replica-priority 100
  all_down:
    basis: observation
    suspect: true
    symptom_of: []
    breaks: []
    explains: []
    key: [name, node]
    subjects: [node]
    sql: |
      SELECT r.node AS node, r.name AS name, GROUP_CONCAT(r.replica, ', ') AS replicas
      FROM complaint, sentinel_replica AS r GROUP BY r.node, r.name HAVING MIN(r.down) = 1
    message: '{node:node} marks every replica of the master "{name}" as s_down ({replicas:node})'
    evidence: []
    fix:
      - advice:
          - text: A failover needs a replica that replies to the Sentinels. Scan the servers to find out why no replica
              replies.
            rcdoctor: scan {node}
