title: Two servers in one group accept writes
severity: error
harm: loss
applies: ">=3.0"
for: replication
key: [master, other]
subjects: { master: shard, other: node }
confirm: 2s
sql: |
  WITH pair AS (
    SELECT a.node AS master, b.node AS other, b.replid2 AS history
    FROM replication AS b
    JOIN replication AS a ON a.role = 'master' AND a.replid = b.replid2 AND a.node <> b.node
    -- Sentinels turn an old master that comes back into a replica.
    JOIN node AS n ON n.node = a.node AND (n.uptime_seconds > 30 OR NOT EXISTS (SELECT 1 FROM sentinel AS s)
      OR EXISTS (SELECT 1 FROM sentinel_replica AS r WHERE r.replica = a.node AND r.down = 1))
    WHERE b.role = 'master'
    UNION ALL
    -- Sentinels have replaced it, and it has writes of its own.
    SELECT r.node, c.master, NULL
    FROM replication AS r
    LEFT JOIN copy AS c ON c.node = r.node
    WHERE r.role = 'master' AND c.in_master = 'lacking'
  )
  SELECT p.master AS master, p.other AS other, n.keys AS keys, o.keys AS other_keys, MAX(p.history) AS history,
    -- Pings raise offsets, too; so the counts must differ as well.
    IIF(c.in_master = 'lacking' AND c.holds_master = 'lacking' AND n.keys <> o.keys, 'critical', NULL) AS severity,
    CASE WHEN c.in_master = 'lacking' AND c.holds_master = 'lacking' AND n.keys <> o.keys
      THEN ', and they have diverged' ELSE '' END AS how
  FROM pair AS p
  JOIN node AS n ON n.node = p.master
  JOIN node AS o ON o.node = p.other AND o.role IS NOT 'replica'
  LEFT JOIN copy AS c ON c.node = p.master AND c.master = p.other
  GROUP BY p.master, p.other
message: "{other:node} was a replica of {master:node} and is now a master, while {master:node} still accepts writes{how}"
impact: "writes go to both; when one becomes a replica of the other again, its own are discarded"
explain: |
  {other} was a replica of {master} and continues its history as a master of its own. That is what REPLICAOF NO ONE does, a restart
  without the replicaof line, or a failover while the old master could not be reached. Sentinels turn an old master into a replica as soon as they reach it.
  By hand: master_replid2 of the one in INFO replication is master_replid of the other.
explains:
  - sentinel/masters-differ
  - sentinel/no-replica-to-promote
evidence:
  - { node: master, info: role }
  - { node: other, info: role }
  - { node: other, info: master_replid2 }
falsepositives:
  - "A copy that was detached on purpose, for a test or a migration."
  - "A failover a few seconds ago."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
fix:
  - advice: |
      If {other} serves another project now, leave both as they are: whichever follows the other loses all of its data.
      Otherwise decide which data to keep ({keys} keys on {master}, {other_keys} on {other}), save the other's, then make that one a replica:
        redis-cli -u redis://LOSER BGSAVE          then copy its RDB file to another folder
        redis-cli -u redis://LOSER REPLICAOF WINNER-IP PORT
tests:
  - name: promoted by hand
    given:
      node: [{ node: "h:1", keys: 5, uptime_seconds: 900 }, { node: "h:2", keys: 7, uptime_seconds: 900 }]
      replication:
        - { node: "h:1", role: master, replid: aa, replid2: "00" }
        - { node: "h:2", role: master, replid: bb, replid2: aa }
    expect: [{ master: "h:1", other: "h:2", keys: 5, other_keys: 7, history: aa }]
  - name: the old master is a replica now
    given:
      node: [{ node: "h:1", keys: 5, uptime_seconds: 900 }, { node: "h:2", keys: 7, uptime_seconds: 900 }]
      replication:
        - { node: "h:1", role: slave, replid: aa }
        - { node: "h:2", role: master, replid: bb, replid2: aa }
    expect: []
  - name: the old master has just come back, and Sentinels see to it
    given:
      sentinel: [{ node: "h:26379" }]
      node: [{ node: "h:1", keys: 5, uptime_seconds: 9 }, { node: "h:2", keys: 7, uptime_seconds: 900 }]
      replication:
        - { node: "h:1", role: master, replid: aa, replid2: "00" }
        - { node: "h:2", role: master, replid: bb, replid2: aa }
    expect: []
  - name: a replica continues the same history
    given:
      node: [{ node: "h:1", keys: 5, uptime_seconds: 900 }, { node: "h:2", keys: 7, uptime_seconds: 900 }]
      replication:
        - { node: "h:1", role: master, replid: aa, replid2: "00" }
        - { node: "h:2", role: slave, replid: bb, replid2: aa }
    expect: []
  - name: a server without a history before this one
    given:
      node: [{ node: "h:1", keys: 5, uptime_seconds: 900 }]
      replication: [{ node: "h:1", role: master, replid: aa, replid2: aa }]
    expect: []
  - name: Sentinels have replaced a master that still takes writes
    given:
      sentinel: [{ node: "h:26379" }]
      node: [{ node: "h:1", keys: 5, uptime_seconds: 9 }, { node: "h:2", keys: 7, uptime_seconds: 900 }]
      replication: [{ node: "h:1", role: master, replid: cc }, { node: "h:2", role: master, replid: bb, replid2: aa }]
      copy: [{ node: "h:1", master: "h:2", place: memory, in_master: lacking, holds_master: lacking }]
    expect: [{ master: "h:1", other: "h:2", severity: critical }]
