title: A manual failover timed out
severity: warning
basis: observation
key: [node]
subjects: [node]
optional: [member]
sql: |
  SELECT e.node AS node, e.count AS count, e.last_at AS last_at, e.text AS text, e.file AS log,
    (SELECT m.role FROM member AS m WHERE m.node = e.node) AS role
  FROM log_event AS e
  WHERE e.kind = 'manual-failover-timeout' AND e.since_start IS NOT 0 AND COALESCE(e.age_seconds, 0) < 86400
    AND NOT EXISTS (
      SELECT 1 FROM log_event AS w
      WHERE w.file = e.file AND w.last_at > e.last_at AND w.kind IN ('election-won', 'became-replica', 'takeover')
    )
    -- Both nodes log the timeout, so report the master only if no replica of that master has logged one.
    AND NOT EXISTS (SELECT 1 FROM log_event AS o JOIN member AS r ON r.node = o.node
      WHERE o.kind = e.kind AND r.master = e.node)
message: "A manual failover involving {node:node} timed out at {last_at}"
impact: "The replica was not promoted, and clients were paused for five seconds."
explain: |
  CLUSTER FAILOVER pauses writes on the master until the replica has caught up, and then starts an election. If the
  failover does not complete within five seconds (Valkey 9: cluster-manual-failover-timeout), it is aborted. The cause
  is a lagging replica, a stuck master, or a majority that does not vote. Operators and charts that fail over before
  each restart hit this under load.
evidence:
  - { source: "{log}", text: "{text}" }
falsepositives:
  - "A later attempt succeeded. In that case, nothing is reported."
references:
  - "PayU/redis-operator#81"
fix:
  - advice:
      - text: Check that the replica has caught up with the master's replication offset.
        on: node.shard
        run: INFO replication
      - text: If you still want the failover, retry it on the replica.
        if: role = replica
        run: CLUSTER FAILOVER
        optional: true
      - text: If you still want the failover, review the plan for promoting a replica.
        if: role = master
        rcdoctor: drain {node} {node}
