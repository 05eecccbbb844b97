title: The cluster node timeout is longer than a minute
severity: notice
basis: observation
for: cluster
key: [timeout_ms]
subjects: [node]
topics: [cluster-node-timeout]
sql: |
  SELECT MIN(c.node) AS node, COUNT(*) AS nodes, CAST(c.value AS INTEGER) AS timeout_ms
  FROM config AS c
  LEFT JOIN node AS n ON n.node = c.node
  LEFT JOIN config_file AS f ON f.file = c.origin
  WHERE c.name = 'cluster-node-timeout' AND c.shadowed IS NULL
    AND n.known_nodes IS NOT 1 AND f.cluster_enabled IS NOT 0
    -- The default node timeout is 15 seconds.
    AND CAST(c.value AS INTEGER) > 60000
  GROUP BY CAST(c.value AS INTEGER)
message: cluster-node-timeout is {timeout_ms:number} ms on {nodes:plural(node)}, so failures are detected late
impact: "When a master fails, its slots stay down for at least the node timeout."
explain: |
  A node is marked PFAIL after cluster-node-timeout without a reply, and marked FAIL when most masters agree; only then
  may a replica start an election. With a timeout of several minutes, the slots of a failed master are unavailable for
  that long. Very high values are usually left over from a temporary increase for a migration of big keys or a slow
  startup.
breaks: [saved_settings]
evidence: [{ node: node, config: cluster-node-timeout }]
falsepositives:
  - "The value is intended: pauses of that length are normal here, and a late failover is acceptable."
references: ["https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"]
fix:
  - advice:
      - text: Unless you need the long timeout, restore the default of 15 seconds on every node.
        on: all.servers
        set: cluster-node-timeout 15000
