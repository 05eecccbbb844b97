title: A master is down, and a long cluster-node-timeout delays the failover
severity: critical
basis: observation
client_effect: slots_down
for: cluster
key: [node]
subjects: { node: shard }
sql: |
  SELECT m.node AS node, r.node AS replica, n.node_timeout_ms AS timeout_ms, n.node_timeout_ms / 1000 AS seconds,
    -- The maximum age of a candidate's data is proportional to the timeout. Keep it at twice the present age.
    MAX(15000, COALESCE(MAX(n.node_timeout_ms * 2 * t.data_age_seconds / t.allowed_age_seconds), 0)) AS wanted_ms
  FROM member AS m
  JOIN member AS r ON r.master = m.node
  JOIN node AS n ON n.node = r.node AND n.node_timeout_ms > 60000
  LEFT JOIN takeover AS t ON t.replica = r.node
  WHERE m.slot_count > 0 AND m.fail_votes = 0 AND m.answered = 0
    AND (EXISTS (SELECT 1 FROM broken_connection AS c WHERE c.origin = r.node AND c.target = m.node)
      -- If the master's host is down, the replication link stays up until repl-timeout, but pings get no reply.
      OR EXISTS (SELECT 1 FROM bus_silence AS s WHERE s.node = m.node AND s.ping_age_ms > 10000))
  GROUP BY m.node
message: "The master {node:node} is down, but the failover is delayed by {seconds:duration} because cluster-node-timeout
  is {timeout_ms}
  ms"
impact: "The master's slots are not served until the timeout expires, although cluster_state stays ok."
explain: |
  Nodes mark a peer as PFAIL only after cluster-node-timeout, even if it refuses connections. The timeout is often
  raised for maintenance and then forgotten. The timeout also limits the age of a replica's data, so lowering it too far
  during an outage disqualifies the replica (Redis 7.2.11).
explains: [config/node-timeout-too-high]
evidence:
  - { node: replica, config: cluster-node-timeout }
falsepositives:
  - "A planned restart, for which the timeout was raised."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice:
      - text: Unless the master is about to return, lower the timeout on all nodes now. The failover then starts
          automatically. Don't use a lower value before the failover, or the replica's data may count as too old.
        on: all.servers
        set: cluster-node-timeout {wanted_ms}
