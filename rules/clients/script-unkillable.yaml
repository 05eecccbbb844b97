title: A script could not be killed because it had already written
severity: warning
applies: ">=6.2"
key: [node]
subjects: [node]
sql: |
  SELECT e.node AS node, e.count AS count, COALESCE(n.uptime_seconds, 0) AS uptime_seconds, b.value AS threshold_ms
  FROM error_stat AS e
  JOIN node AS n ON n.node = e.node
  LEFT JOIN config AS b ON b.node = e.node AND b.origin = 'live' AND b.name IN ('busy-reply-threshold', 'lua-time-limit')
  WHERE e.error = 'UNKILLABLE' AND e.count > 0
  GROUP BY e.node
message: "{node:node} has refused to kill a script {count} times in {uptime_seconds:duration}, because the script had written"
impact: "as long as such a script runs, its slots are not served; you can only wait, force a failover or kill the process"
explain: |
  SCRIPT KILL works as long as the script has not written. After the first write the server refuses with UNKILLABLE, because a half-done
  script would break the guarantee that scripts are atomic. The counter shows that this happened.
  A script that may run long must bound its work: a LIMIT on what it reads, and several calls instead of one.
  By hand: errorstat_UNKILLABLE in INFO errorstats.
explains: [clients/event-loop-blocked]
evidence:
  - { node: node, info: errorstat_UNKILLABLE }
  - { node: node, config: busy-reply-threshold }
falsepositives:
  - "The script has been fixed since: CONFIG RESETSTAT clears the counter."
  - "The node is busy now: then it answers nothing but BUSY, and script-busy reports it."
references:
  - "https://redis.io/docs/latest/commands/script-kill/"
fix:
  - advice: |
      Find the script in the slow log, and make it do less per call:
        redis-cli -u redis://{node} SLOWLOG GET 10
      When it happens again, on a replica of this node: CLUSTER FAILOVER FORCE, and then here SHUTDOWN NOSAVE.
tests:
  - name: it was tried twice
    given:
      error_stat: [{ node: "h:9001", error: UNKILLABLE, count: 2 }]
      node: [{ node: "h:9001", state: answered, uptime_seconds: 600 }]
    expect: [{ node: "h:9001", count: 2 }]
  - name: other errors
    given:
      error_stat: [{ node: "h:9001", error: NOTBUSY, count: 2 }]
      node: [{ node: "h:9001", state: answered, uptime_seconds: 600 }]
    expect: []
