title: The failover at shutdown does not work as configured
severity: warning
basis: observation
applies: ">=9.0"
for: cluster
key: [node, name]
subjects: [node]
topics: ["{name}"]
sql: |
  WITH setting AS (
    SELECT c.node AS node, c.name AS name, c.value AS value,
      CASE WHEN c.value LIKE '%safe%' AND c.value NOT LIKE '%force%' THEN 'safe'
        WHEN c.value LIKE '%now%' THEN 'now'
        WHEN t.value = '0' THEN 'timeout' END AS reason
    FROM config AS c
    LEFT JOIN config AS t ON t.name = 'shutdown-timeout' AND t.node = c.node AND t.shadowed IS NULL
    WHERE c.name IN ('shutdown-on-sigterm', 'shutdown-on-sigint') AND c.shadowed IS NULL AND c.value LIKE '%failover%'
  )
  SELECT s.node AS node, s.name AS name, s.value AS value, s.reason AS reason,
    TRIM(REPLACE(REPLACE(s.value || ' ', 'safe ', ''), 'now ', '')) AS wanted
  FROM setting AS s WHERE s.reason IS NOT NULL
message: '{node:node} has {name} "{value}", but {reason}'
impact: "When the master is stopped or killed, its slots may be unavailable until cluster-node-timeout has passed."
words:
  reason:
    safe: with "safe", a master with slots neither fails over nor exits
    now: with "now", a master that is receiving writes exits without a failover
    timeout: with shutdown-timeout 0, a master that is receiving writes exits without a failover
explain: |
  With the option "failover", a master that receives the signal promotes a replica before it exits. In Valkey 9.0.3 and
  9.1.0, this has three limitations.
  The option "safe" refuses the shutdown of a master with slots before the failover is tried, unless "force" is also
  set. A supervisor then kills the server at its timeout.
  Only a replica that has acknowledged all writes is promoted. With "now" or shutdown-timeout 0, the master does not
  wait for that acknowledgement, so the failover works only on an idle master.
  The master may choose a replica that has cluster-replica-no-failover yes.
breaks: [saved_settings]
evidence: [{ node: node, config: "{name}" }]
falsepositives: ["Masters are always drained before they are stopped."]
references: ["https://valkey.io/commands/shutdown/"]
fix:
  - advice:
      - text: Remove "safe" and "now" from the setting, because these options can prevent the failover.
        if: not reason = timeout
        set: "{name} {wanted}"
      - text: Raise shutdown-timeout, so that the replicas can catch up before the master exits.
        if: reason = timeout
        set: shutdown-timeout 10
cases:
  no_failover_replica:
    basis: observation
    key: [node, replica]
    subjects: { node: node, replica: about }
    topics: [cluster-replica-no-failover]
    sql: |
      SELECT c.node AS node, MAX(c.name) AS name, m.node AS replica
      FROM config AS c
      JOIN member AS m ON m.master = c.node
      JOIN config AS r ON r.name = 'cluster-replica-no-failover' AND r.node = m.node AND r.shadowed IS NULL
      WHERE c.name IN ('shutdown-on-sigterm', 'shutdown-on-sigint') AND c.shadowed IS NULL
        AND c.value LIKE '%failover%' AND r.value = 'yes'
      GROUP BY c.node, m.node
    message: "At shutdown, {node:node} may promote {replica:node}, although that replica has cluster-replica-no-failover
      yes"
    impact: "A replica that was excluded from failovers may become the master."
    evidence: [{ node: node, config: "{name}" }, { node: replica, config: cluster-replica-no-failover }]
    fix:
      - advice:
          - text: Fail over manually before each shutdown, or remove "failover" from {name}. This command previews the
              manual failover.
            rcdoctor: drain {node} {node}
