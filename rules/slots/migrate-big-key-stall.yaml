title: The migration of a key blocked a node for too long
severity: warning
basis: observation
for: cluster
key: [node, command]
subjects: [node]
sql: |
  SELECT s.node AS node, s.command AS command, MAX(s.duration_us) / 1000 AS longest_ms, COUNT(*) AS count,
    MIN(s.age_seconds) AS age_seconds, n.node_timeout_ms AS timeout_ms,
    MAX(15000, (MAX(s.duration_us) / 1000000 + 1) * 3000) AS wanted_timeout_ms,
    MIN(s.age_seconds) AS last_seconds, MIN(s.age_seconds) > 600 AS is_over
  FROM slow_entry AS s
  JOIN node AS n ON n.node = s.node
  WHERE s.kind = 'slow' AND s.command IN ('migrate', 'restore', 'restore-asking', 'dump')
    -- Report commands that took more than half of cluster-node-timeout, because a stall of this length puts the node at
    -- risk of being flagged as PFAIL.
    AND s.duration_us / 1000 * 2 > n.node_timeout_ms AND s.age_seconds < 86400
  GROUP BY s.node, s.command
message: "A single {command} command blocked {node:node} for {longest_ms:number} ms (cluster-node-timeout is
  {timeout_ms:number}
  ms)"
impact: "A node that is blocked for this long may be marked as failed, which triggers a failover during resharding."
explain: |
  A key is migrated in a single operation: the source serializes it, the target restores it, and both block meanwhile.
  With millions of members in one key that takes seconds. MIGRATE fails after its own timeout (60 s in redis-cli, less
  with --cluster-timeout), and the key may then exist on both sides.
  To check manually: run SLOWLOG GET on the source and the target, and MEMORY USAGE on large keys.
evidence:
  - { source: "{node:node} SLOWLOG",
      text: "{command}, {count} times, the longest {longest_ms} ms, the last {age_seconds:duration} ago" }
falsepositives:
  - "The stall occurred more than a day ago."
references: ["redis/redis#3396", "redis/redis#6999", "redis/redis#13122"]
fix:
  - advice:
      - text: Look for large keys, and split them before you continue the reshard. If there are none, check why the
          target responded slowly.
        rcdoctor: keys {node}
      - text: >-
          If the keys can't be split, raise the node timeout on all nodes, and give the reshard tool a timeout at least
          as long. Restore the node timeout to {timeout_ms} ms afterwards.
        on: all.servers
        run: CONFIG SET cluster-node-timeout {wanted_timeout_ms}
