title: Replicas keep disconnecting and reconnecting
severity: warning
applies: ">=3.0"
key: [node]
subjects: [node]
sql: |
  SELECT r.node AS node, a.partial_syncs + a.full_syncs AS times, a.full_syncs AS full_syncs, n.uptime_seconds AS uptime_seconds,
    r.replicas AS replicas, MIN(e.text) AS text, MIN(e.file) AS log
  FROM replication AS r
  JOIN activity AS a ON a.node = r.node
  JOIN node AS n ON n.node = r.node
  LEFT JOIN log_event AS e ON e.node = r.node AND e.kind IN ('replica-link-lost', 'replica-buffer-overflow') AND e.since_start = 1
  -- Each replica comes once, and now and then one is restarted; more than one a minute is neither.
  WHERE r.role = 'master' AND r.replicas > 0 AND a.partial_syncs + a.full_syncs >= 8 + 2 * r.replicas
    AND (a.partial_syncs + a.full_syncs) * 60 > n.uptime_seconds
  GROUP BY r.node
message: "{replicas:plural(replica)} of {node:node} connected {times} times in {uptime_seconds:duration}"
impact: "each time the replica briefly falls behind, and if the backlog is too small the whole data set is sent again"
explain: |
  A replication link lasts for months. If it reconnects every minute, something breaks it: a timeout in a firewall or a load balancer,
  repl-timeout, the output buffer limit for replicas, lost packets, or a script with CLIENT KILL.
  By hand: sync_partial_ok and sync_full in INFO stats, and the logs of both sides.
explains:
  - replication/replica-lagging
  - replication/repl-backlog-too-small
evidence:
  - { source: "{node:node} INFO stats", text: "sync_full and sync_partial_ok: {times} together" }
  - { source: "{log}", text: "{text}" }
falsepositives:
  - "Tests that restart replicas all the time."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
fix:
  - advice: |
      Check the replica's log for why the link breaks, and the master's for whether it closed it:
        redis-cli -u redis://{node} CONFIG GET logfile
        redis-cli -u redis://{node} CONFIG GET repl-timeout
        redis-cli -u redis://{node} CONFIG GET client-output-buffer-limit
tests:
  - name: every three seconds
    given:
      replication: [{ node: "h:1", role: master, replicas: 1 }]
      activity: [{ node: "h:1", partial_syncs: 20, full_syncs: 1 }]
      node: [{ node: "h:1", uptime_seconds: 60 }]
    expect: [{ node: "h:1", times: 21 }]
  - name: once for each replica
    given:
      replication: [{ node: "h:1", role: master, replicas: 2 }]
      activity: [{ node: "h:1", partial_syncs: 0, full_syncs: 2 }]
      node: [{ node: "h:1", uptime_seconds: 60 }]
    expect: []
  - name: many in a year
    given:
      replication: [{ node: "h:1", role: master, replicas: 1 }]
      activity: [{ node: "h:1", partial_syncs: 200, full_syncs: 1 }]
      node: [{ node: "h:1", uptime_seconds: 31000000 }]
    expect: []
