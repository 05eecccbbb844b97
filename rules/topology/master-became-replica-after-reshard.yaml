title: A master became a replica after its last slot was migrated away
severity: notice
applies: ">=7.0"
for: cluster
key: [node]
subjects: [node, master]
sql: |
  WITH mover AS (
    SELECT c.node AS node, SUM(c.command = 'migrate') AS gave, SUM(c.command IN ('restore', 'restore-asking')) AS took
    FROM command_stat AS c
    WHERE c.command IN ('migrate', 'restore', 'restore-asking') AND c.calls > 0
    GROUP BY c.node
  )
  SELECT m.node AS node, m.master AS master, s.replicas AS replicas, COALESCE(f.failed, 0) AS refused
  FROM member AS m
  JOIN mover AS g ON g.node = m.node AND g.gave > 0
  JOIN mover AS t ON t.node = m.master AND t.took > 0
  JOIN shard AS s ON s.master = m.master AND s.replicas >= 2
  -- A replica rejects CLUSTER SETSLOT. Failed calls therefore suggest that the node became a replica during a reshard.
  LEFT JOIN command_stat AS f ON f.node = m.node AND f.command = 'cluster|setslot'
  LEFT JOIN config AS c ON c.node = m.node AND c.origin = 'live' AND c.name = 'cluster-allow-replica-migration'
  WHERE COALESCE(c.value, 'yes') = 'yes'
message: "{node:node} was a master until its last slot was migrated away. It is now one of {replicas} replicas of
  {master:node}"
impact: "Tools that expect an empty master may fail, because a replica rejects CLUSTER SETSLOT (\"only with
  masters\")."
explain: |
  A master that loses its last slot to another node becomes a replica of that node, as do its replicas, so that no empty
  master remains. This happens with cluster-allow-replica-migration yes, the default. Tools that empty a master in order
  to remove it, or to assign it other slots afterwards, find a replica instead, and their next SETSLOT fails (mitigated
  in Valkey 8).
  To check manually: INFO commandstats of the replica shows that it ran MIGRATE as a master.
evidence:
  - { source: "{node:node} INFO commandstats", text: "migrate was called here; cluster|setslot failed {refused} times" }
  - { node: node, config: cluster-allow-replica-migration }
falsepositives:
  - "The node is intended to be a replica now."
  - "The master was replaced by its own replica in a failover. In that case, the new master never imported keys."
references:
  - "redis/redis#3083"
  - "redis/redis#11104"
  - "valkey-io/valkey#466"
fix:
  - advice:
      - text: >-
          If you need the node as an empty master again, reset the node and add it back to the cluster. The reset
          deletes its dataset.
      - text: To prevent this next time, turn off cluster-allow-replica-migration on a master before you move its last
          slot.
