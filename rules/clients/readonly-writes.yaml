title: Clients try to write to a replica
severity: warning
applies: ">=6.2"
for: cluster
key: [node]
subjects: [node]
sql: |
  SELECT e.node AS node, e.count AS count, n.uptime_seconds AS uptime_seconds, COALESCE(n.role, 'unknown') AS role
  FROM error_stat AS e
  JOIN node AS n ON n.node = e.node
  LEFT JOIN rate AS r ON r.node = e.node AND r.name = 'errorstat_READONLY'
  WHERE e.error = 'READONLY' AND e.count >= 10 AND (e.count * 60 > n.uptime_seconds OR r.difference > 0)
message: "{node:node} has refused {count:plural(write)} with READONLY in {uptime_seconds:duration} (it is a {role} now)"
impact: "these writes fail; the client does not learn where the master is"
explain: |
  A replica answers a plain request for a key with MOVED. A connection that sent READONLY is served reads of its master's
  slots; writes in scripts and transactions on such a connection are refused with READONLY. Clients that keep a
  connection across a failover, or that send writes over their read connections, hit this.
  By hand: errorstat_READONLY in INFO errorstats.
explains: []
evidence:
  - { node: node, info: errorstat_READONLY }
falsepositives:
  - "A few during a failover."
references:
  - "https://redis.io/docs/latest/commands/readonly/"
fix:
  - advice: |
      Make the client send writes to the master and refresh its map after a READONLY error. Who is connected:
        redis-cli -u redis://{node} CLIENT LIST TYPE normal
tests:
  - name: a hundred in half an hour
    given:
      error_stat: [{ node: "h:9004", error: READONLY, count: 100 }]
      node: [{ node: "h:9004", role: replica, uptime_seconds: 1800 }]
    expect: [{ node: "h:9004", count: 100 }]
  - name: a few during a failover, or long ago
    given:
      error_stat: [{ node: "h:9004", error: READONLY, count: 4 }, { node: "h:9005", error: READONLY, count: 400 }]
      node: [{ node: "h:9004", role: replica, uptime_seconds: 60 }, { node: "h:9005", role: replica, uptime_seconds: 9000000 }]
    expect: []
