title: A command blocked a node long enough for the cluster to notice
severity: error
applies: ">=3.0"
key: [node]
subjects: [node]
sql: |
  WITH stop AS (
    SELECT s.node AS node, 'command ' || s.command AS what, s.duration_us / 1000 AS ms, s.age_seconds AS age_seconds
    FROM slow_entry AS s
    -- Moves of big keys have a rule of their own.
    WHERE s.kind = 'slow' AND s.command NOT IN ('migrate', 'restore', 'restore-asking')
    UNION ALL
    SELECT l.node, 'event ' || l.event, l.last_ms, l.age_seconds FROM latency_event AS l
    WHERE l.event NOT IN ('command', 'fast-command')
  )
  SELECT s.node AS node, s.what AS what, MAX(s.ms) AS longest_ms, n.node_timeout_ms AS node_timeout_ms, COUNT(*) AS times,
    s.age_seconds AS age_seconds, 'server' AS rung
  FROM stop AS s
  JOIN node AS n ON n.node = s.node
  WHERE s.age_seconds <= 3600 AND s.ms * 2 >= n.node_timeout_ms
  GROUP BY s.node
message: "{node:node} was blocked for {longest_ms:number} ms, {age_seconds:duration} ago: {what}; the node timeout is {node_timeout_ms:number} ms"
impact: "nobody was served meanwhile; with cluster-node-timeout {node_timeout_ms:number} ms that is enough for the others to suspect it and to start a failover"
explain: |
  One thread serves all clients and the cluster bus. While a command runs nothing else does, pings from the others included. A node
  that is silent for cluster-node-timeout is marked fail by a majority, and its replica takes over; when the command is done the node
  comes back as a replica, and its last writes are lost.
  Commands that can do that: KEYS, FLUSHALL without ASYNC, DEL of a huge key, SORT, SUNION, LRANGE 0 -1 of long lists, long scripts.
  By hand: SLOWLOG GET (the third field, in microseconds), LATENCY LATEST, and "fail" in the log of the others at that time.
explains:
  - topology/node-slow
  - topology/node-comes-and-goes
  - clients/clusterdown-errors
  - clients/slow-commands
  - topology/failover-churn
  - config/node-timeout-too-low
  - clients/latency-monitor-off
  - clients/lazyfree-off
  - host/main-thread-waits
evidence:
  - { source: "{node:node} SLOWLOG GET, LATENCY LATEST", text: "{what} took {longest_ms} ms, {age_seconds:duration} ago; {times} like it in the last hour" }
  - { node: node, config: cluster-node-timeout }
falsepositives:
  - "It was an hour or more ago."
  - "Blocking commands (BLPOP, XREAD BLOCK): waiting is not running, and SLOWLOG does not list it."
references:
  - "redis/redis#2820"
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/optimization/latency/"
fix:
  - advice: |
      See who sent it, and revoke the command from users that do not need it (6.0+):
        redis-cli -u redis://{node} SLOWLOG GET 10
        redis-cli -u redis://{node} ACL SETUSER NAME -@dangerous
      SCAN instead of KEYS, UNLINK instead of DEL, FLUSHALL ASYNC. If the machine causes the pauses, raise cluster-node-timeout on all nodes:
        redis-cli --cluster set-timeout {node} 15000
tests:
  - name: four seconds at a timeout of two
    given:
      slow_entry: [{ node: "h:9001", kind: slow, command: debug, duration_us: 4000000, age_seconds: 30 }]
      node: [{ node: "h:9001", node_timeout_ms: 2000 }]
    expect: [{ node: "h:9001", what: command debug, longest_ms: 4000, age_seconds: 30 }]
  - name: an fsync that took ten seconds
    given:
      latency_event: [{ node: "h:9001", event: aof-write, age_seconds: 30, last_ms: 10000, max_ms: 20000 }]
      node: [{ node: "h:9001", node_timeout_ms: 15000 }]
    expect: [{ node: "h:9001", what: event aof-write, longest_ms: 10000 }]
  - name: short, long ago, a move of a key, or a large reply
    given:
      slow_entry:
        - { node: "h:9001", kind: slow, command: keys, duration_us: 400000, age_seconds: 30 }
        - { node: "h:9001", kind: slow, command: keys, duration_us: 4000000, age_seconds: 30000 }
        - { node: "h:9001", kind: slow, command: restore-asking, duration_us: 4000000, age_seconds: 30 }
        - { node: "h:9001", kind: large-reply, command: keys, bytes: 4000000, age_seconds: 30 }
      latency_event: [{ node: "h:9001", event: command, age_seconds: 30, last_ms: 9000, max_ms: 9000 }]
      node: [{ node: "h:9001", node_timeout_ms: 2000 }]
    expect: []
