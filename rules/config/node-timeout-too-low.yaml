title: The cluster node timeout is too short for the pauses of a node
severity: warning
basis: observation
fix_kind: choice
for: cluster
key: [node]
subjects: [node]
sql: |
  WITH pause AS (
    SELECT s.node AS node, s.duration_us / 1000 AS pause_ms, s.command AS what, 'SLOWLOG' AS source
    FROM slow_entry AS s
    WHERE s.kind = 'slow' AND s.age_seconds < 86400
    UNION ALL
    SELECT l.node, l.last_ms, l.event, 'LATENCY LATEST'
    FROM latency_event AS l WHERE l.age_seconds < 86400
    UNION ALL
    SELECT a.node, a.fork_us / 1000, 'fork', 'INFO stats'
    FROM activity AS a
  ),
  worst AS (
    SELECT p.node AS node, MAX(p.pause_ms) AS pause_ms, p.what AS what, p.source AS source
    FROM pause AS p
    GROUP BY p.node
  )
  SELECT n.node AS node, n.node_timeout_ms AS timeout_ms, w.pause_ms AS pause_ms, w.what AS what, w.source AS source,
    -- Recommend a node timeout of just over twice the longest pause, but never one above 60 seconds.
    (SELECT IIF(MAX(x.pause_ms) < 30000, (MAX(x.pause_ms) / 500 + 1) * 1000, NULL) FROM worst AS x) AS wanted_ms
  FROM node AS n
  JOIN worst AS w ON w.node = n.node
  WHERE n.state = 'answered'
    -- A node is marked PFAIL after one node timeout without a reply.
    -- A pause of over half the timeout leaves too little margin for network delays or a second pause.
    AND w.pause_ms * 2 > n.node_timeout_ms
message: '{node:node} stalled for {pause_ms:number} ms during "{what}", and cluster-node-timeout is only
  {timeout_ms:number} ms'
impact: "A similar pause can get the node marked FAIL and trigger an unnecessary failover."
explain: |
  A server runs commands in one thread: while it runs one slow command, forks for a save or waits for the disk, it
  responds to neither clients nor the cluster bus. If the pause reaches cluster-node-timeout, the other nodes mark the
  node FAIL and a replica is promoted. The old master comes back a moment later, and writes that it accepted meanwhile
  are lost. The timeout has to be at least twice the longest pause that is normal for this dataset. Alternatively,
  remove the cause of the pause: a huge key that is deleted at once, KEYS or a long script, or a fork of a large process
  with transparent huge pages.
evidence:
  - { source: "{node:node} {source}", text: "{what}: {pause_ms:number} ms" }
  - { node: node, config: cluster-node-timeout }
falsepositives:
  - >-
    The pause was a single event, such as a debugger or a VM migration: SLOWLOG RESET and LATENCY RESET clear it.
references: ["redis/redis#2820", "https://redis.io/docs/latest/operate/oss_and_stack/management/optimization/latency/"]
fix:
  - title: "raise cluster-node-timeout on every node"
    risk: safe
    procedure: raise-node-timeout
  - advice:
      - text: Find out what stalled the node.
        rcdoctor: why slow {node}
      - text: If such pauses are normal here, raise the timeout on every node to more than twice the longest pause.
          Failovers will then take longer to start.
        on: all.servers
        set: cluster-node-timeout {wanted_ms}
cases:
  measured:
    basis: observation
    sql: |
      SELECT p.node AS node, p.worst_ms AS pause_ms, n.node_timeout_ms AS timeout_ms,
        (SELECT IIF(MAX(o.worst_ms) < 30000, (MAX(o.worst_ms) / 500 + 1) * 1000, NULL) FROM ping_series AS o)
          AS wanted_ms
      FROM ping_series AS p JOIN node AS n ON n.node = p.node AND n.cluster_enabled = 1
      WHERE p.worst_ms > n.node_timeout_ms
    message: "{node:node} did not reply to PING for {pause_ms:number} ms, and cluster-node-timeout is {timeout_ms} ms"
    evidence: [{ node: node, config: cluster-node-timeout }]
