title: The replication timeout is too short for the ping interval
severity: warning
basis: observation
fix_kind: repair
applies: ">=5.0"
key: [node]
subjects: [node]
topics: [repl-timeout, repl-ping-replica-period]
sql: |
  SELECT t.node AS node, CAST(t.value AS INTEGER) AS timeout_seconds, CAST(p.value AS INTEGER) AS ping_seconds,
    p.node AS master, MAX(60, 6 * CAST(p.value AS INTEGER)) AS wanted_seconds
  FROM config AS t
  LEFT JOIN member AS m ON m.node = t.node
  -- The pings come from the node's master. For a master, assume that its successor has the same ping period.
  JOIN config AS p ON p.node = COALESCE(m.master, t.node) AND p.origin = 'live' AND p.name = 'repl-ping-replica-period'
  WHERE t.origin = 'live' AND t.name = 'repl-timeout' AND CAST(t.value AS INTEGER) <= CAST(p.value AS INTEGER)
message: >-
  repl-timeout on {node:node} is {timeout_seconds:duration}, but replication pings are sent only every
  {ping_seconds:duration} (repl-ping-replica-period)
impact: "An idle replication link repeatedly times out and reconnects."
explain: |
  An idle master sends a ping every repl-ping-replica-period seconds. If repl-timeout is not longer than this period, an
  idle link is considered dead. The timeout should be several times the ping period.
breaks: [replication, saved_settings, equal_settings]
evidence:
  - { node: node, config: repl-timeout }
  - { node: master, config: repl-ping-replica-period }
falsepositives:
  - "A constant stream of writes hides the problem."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
fix:
  - title: "raise repl-timeout to {wanted_seconds} s on {node}"
    risk: safe
    on: node
    run: [CONFIG, SET, repl-timeout, "{wanted_seconds}"]
    undo: [CONFIG, SET, repl-timeout, "{timeout_seconds}"]
    check: { gone_within: 5s }
  - { title: "persist the change on {node}", risk: safe, on: node, run: [CONFIG, REWRITE] }
