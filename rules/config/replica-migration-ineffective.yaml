title: A shard has no replica, and automatic replica migration cannot provide one
severity: notice
for: cluster
key: [master]
subjects: { master: shard }
sql: |
  WITH donor AS (
    SELECT s.master AS master, s.live_replicas AS replicas
    FROM shard AS s
    WHERE s.live_replicas > 1
    ORDER BY s.live_replicas DESC, s.master
    LIMIT 1
  )
  SELECT o.master AS master, d.master AS donor, d.replicas AS replicas,
    CAST(b.value AS INTEGER) AS barrier, a.value AS allowed
  FROM shard AS o
  JOIN donor AS d ON 1 = 1
  JOIN config AS b ON b.node = d.master AND b.name = 'cluster-migration-barrier' AND b.origin = 'live'
  LEFT JOIN config AS a ON a.node = d.master AND a.name = 'cluster-allow-replica-migration' AND a.origin = 'live'
  WHERE o.live_replicas = 0 AND o.master_alive = 1
    AND (a.value = 'no' OR CAST(b.value AS INTEGER) >= d.replicas)
message: "{master:node} has no replica while {donor:node} has {replicas} replicas. Automatic replica migration is
  disabled or blocked"
impact: >-
  If {master:node} fails, its slots will go down. The cluster will not give this master a spare replica automatically.
explain: |
  A cluster can move a replica automatically to a master that lost its last replica. It does so only if
  cluster-allow-replica-migration is yes (6.2+) and the donor master keeps at least cluster-migration-barrier replicas.
  Here migration is disabled or the barrier is very high, which is useful only while nodes are being removed. Replica
  migration applies only to masters that once had a replica. For any other master, assign a replica manually.
breaks: [saved_settings]
evidence: [{ node: donor, config: cluster-migration-barrier }, { node: donor, config: cluster-allow-replica-migration }]
falsepositives: ["Nodes are being removed right now, and replicas should stay where they are."]
references: ["redis/redis#5285", "redis/redis#13244"]
fix:
  - advice:
      - text: Move a spare replica of {donor} to {master}. The replica replaces its dataset in a full sync.
        on: donor.replica
        run: CLUSTER REPLICATE {master.id}
      - text: Unless you are removing nodes, allow replicas to migrate automatically.
      - if: allowed = no
        on: all.servers
        set: cluster-allow-replica-migration yes
      - if: not barrier = 0 1
        on: all.servers
        set: cluster-migration-barrier 1
