title: A manual failover timed out
severity: warning
applies: ">=3.0"
key: [node]
subjects: [node]
sql: |
  SELECT e.node AS node, e.count AS count, e.last_at AS last_at, e.text AS text, e.file AS log,
    (SELECT m.role FROM member AS m WHERE m.node = e.node) AS role
  FROM log_event AS e
  WHERE e.kind = 'manual-failover-timeout' AND e.since_start IS NOT 0 AND COALESCE(e.age_seconds, 0) < 86400
    AND NOT EXISTS (
      SELECT 1 FROM log_event AS w
      WHERE w.file = e.file AND w.last_at > e.last_at AND w.kind IN ('election-won', 'became-replica', 'takeover')
    )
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
tests:
  - name: it timed out an hour ago
    given:
      member: [{ node: "h:9001", role: master }, { node: "h:9004", role: replica }]
      log_event:
        - { node: "h:9004", file: /l, kind: manual-failover-timeout, count: 1, since_start: 1, age_seconds: 3600,
            last_at: "2026-11-25T10:00:00.000", text: Manual failover timed out. }
    expect: [{ node: "h:9004", count: 1, role: replica }]
  - name: the second try succeeded
    given:
      log_event:
        - { node: "h:9004", file: /l, kind: manual-failover-timeout, count: 1, since_start: 1, age_seconds: 3600,
            last_at: "2026-11-25T10:00:00.000", text: x }
        - { node: "h:9004", file: /l, kind: election-won, count: 1, since_start: 1, age_seconds: 3000,
            last_at: "2026-11-25T10:10:00.000", text: x }
    expect: []
  - name: last month, or before the last start
    given:
      log_event:
        - { node: "h:9004", file: /l, kind: manual-failover-timeout, count: 1, since_start: 1, age_seconds: 2592000,
            last_at: "2026-10-25T10:00:00.000", text: x }
        - { node: "h:9005", file: /m, kind: manual-failover-timeout, count: 1, since_start: 0, age_seconds: 60,
            last_at: "2026-11-25T10:00:00.000", text: x }
    expect: []
