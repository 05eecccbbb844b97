title: A shard has persistence disabled on all its nodes
severity: warning
data_loss: true
fix_kind: choice
harm: later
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
    (SELECT COUNT(*) FROM by_shard AS o WHERE o.keeps = 1) AS shards_that_keep
  FROM by_shard AS b
  JOIN node AS n ON n.node = b.master
  LEFT JOIN memory AS y ON y.node = b.master
  -- A node whose settings are unknown may have persistence enabled, so skip shards that contain such a node.
  WHERE b.keeps = 0 AND b.known >= b.replicas + 1
    AND (
      -- Outside a cluster, other masters serve other applications.
      n.cluster_enabled IS NOT 0 AND EXISTS (SELECT 1 FROM by_shard AS o WHERE o.keeps = 1)
      -- A cluster without any persistence is probably a cache.
      -- However, a large shard with noeviction and few TTLs probably holds data that must not be lost.
      OR y.policy = 'noeviction' AND n.keys >= 100000 AND 2 * expires < n.keys
    )
message: "RDB and AOF persistence are disabled on every node in the shard of {master:node} ({keys:plural(key)} in memory
  only)"
impact: "The shard will lose its data if all its nodes stop at the same time, for example in a power outage."
explain: |
  Replicas protect against the loss of one node, not against the loss of all nodes, as in a rack power failure or a
  rolling restart that is too fast. If the data can't be restored from elsewhere, at least one node per shard should
  save. A cache does not need persistence. Here either other shards of the same cluster do save, or the keys look like
  permanent data: no eviction, many keys, most of them without a TTL.
breaks: [equal_settings]
evidence:
  - { node: master, config: save }
  - { node: master, config: appendonly }
  - { source: "{master:node} INFO keyspace", text: "{keys} keys, {expires} of them with a TTL" }
falsepositives:
  - "A cache without persistence by design: no shard saves, and keys are evicted or expire."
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
