title: A shard has persistence disabled on all its nodes
severity: warning
basis: observation
data_loss: true
fix_kind: choice
harm: later
obstacles: [no_persistence]
key: [master]
subjects: [master]
topics: [save, appendonly]
sql: |
  WITH part AS (
    SELECT s.master AS master, s.replicas AS replicas, s.master AS node FROM shard AS s
    UNION ALL
    SELECT s.master, s.replicas, m.node FROM shard AS s JOIN member AS m ON m.master = s.master
    UNION ALL
    SELECT s.master, s.replicas, c.node FROM shard AS s JOIN member AS m ON m.master = s.master
    JOIN member AS c ON c.master = m.node
  ),
  by_shard AS MATERIALIZED (
    SELECT a.master AS master, a.replicas AS replicas, MAX(k.persists) AS keeps, COUNT(k.persists) AS known
    FROM part AS a
    JOIN server_status AS k ON k.node = a.node
    GROUP BY a.master
  )
  SELECT b.master AS master, n.keys AS keys,
    COALESCE((SELECT SUM(q.expires) FROM keyspace AS q WHERE q.node = b.master), 0) AS expires,
    (SELECT COUNT(*) FROM by_shard AS o WHERE o.keeps = 1) AS shards_that_keep,
    IIF(n.cluster_enabled = 0 AND b.replicas = 0, 'alone', NULL) AS "case",
    -- Outside a cluster, other masters serve other applications.
    IIF(w.detail = 'cache' OR w.detail = 'empty'
      AND (n.cluster_enabled = 0 OR NOT EXISTS (SELECT 1 FROM by_shard AS o WHERE o.keeps = 1)), 'notice', NULL)
      AS severity
  FROM by_shard AS b
  JOIN node AS n ON n.node = b.master
  LEFT JOIN (SELECT l.node AS node, l.detail AS detail FROM outlook AS l WHERE l.obstacle = 'no_persistence') AS w
    ON w.node = b.master
  -- A node whose settings are unknown may have persistence enabled, so skip shards that contain such a node.
  WHERE b.keeps = 0 AND b.known >= b.replicas + 1
    AND (w.node IS NOT NULL OR n.cluster_enabled IS NOT 0 AND EXISTS (SELECT 1 FROM by_shard AS o WHERE o.keeps = 1))
message: "RDB and AOF persistence are disabled on every node in the shard of {master:node} ({keys:plural(key)})"
impact: "A restart of the master loses all writes since the last manual save, unless a failover comes first."
explain: |
  Replicas protect against the loss of one node, but not against a master that restarts before a failover: they then
  copy its empty dataset. If the data can't be restored from elsewhere, the master and its replicas should save. A cache
  does not need persistence, so this is only a notice if the server may evict any key, if most of its keys have a
  TTL, or if it has no keys yet.
  Redis 6.2.6 ignores a save line with several pairs of numbers, and then has no save points.
breaks: [equal_settings]
evidence:
  - { node: master, config: save }
  - { node: master, config: appendonly }
  - { source: "{master:node} INFO keyspace", text: "{keys} keys, {expires} of them with a TTL" }
falsepositives:
  - "The keys can be rebuilt from another source."
  - "A replica saves, which is enough for this rule (see replication/master-restart-wipes-replicas)."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/"
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
fix:
  - title: "copy the persistence settings of the other shards, or enable the AOF if no shard has persistence"
    risk: safe
    procedure: save-like-others
  - advice:
      - text: Enable the AOF on the master and its replicas. Each node needs twice its dataset size in free disk space.
        on: master.shard
        set: appendonly yes
cases:
  alone:
    title: A server has persistence disabled
    message: "RDB and AOF persistence are disabled on {master:node} ({keys:plural(key)})"
    impact: "The next restart loses all writes since the last manual save."
