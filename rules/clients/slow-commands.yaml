title: A command is repeatedly slow
severity: warning
applies: ">=3.0"
key: [node, command]
subjects: [node]
sql: |
  SELECT s.node AS node, s.command AS command, COUNT(*) AS times, MAX(s.duration_us) / 1000 AS longest_ms,
    MIN(s.age_seconds) AS age_seconds, CASE s.command WHEN 'save' THEN s.node END AS saver,
    CASE WHEN s.command <> 'save' THEN s.node END AS slow,
    -- An error while they block the node for a quarter of the time.
    CASE WHEN MIN(s.age_seconds) > 600 THEN 'notice'
      WHEN MIN(s.age_seconds) <= 2 AND SUM(s.duration_us * (s.age_seconds < 5)) >= 1250000 THEN 'error' END AS severity,
    CASE WHEN s.command = 'publish' AND EXISTS (SELECT 1 FROM info AS i WHERE i.node = s.node AND i.field = 'pubsub_patterns' AND i.value + 0 > 5000)
      THEN '; each message is matched against thousands of PSUBSCRIBE patterns'
      ELSE '' END AS why
  FROM slow_entry AS s
  JOIN node AS n ON n.node = s.node
  WHERE s.kind = 'slow' AND s.age_seconds <= 3600 AND s.duration_us >= 10000
    -- Longer ones are event-loop-blocked, moves of keys have their own rule.
    AND s.duration_us * 2 < COALESCE(n.node_timeout_ms, 15000) * 1000
    AND s.command NOT IN ('migrate', 'restore', 'restore-asking')
  GROUP BY s.node, s.command
  HAVING SUM(s.duration_us >= 100000) >= 3 OR MAX(s.duration_us) >= 1000000
    -- Shorter ones count if together they take a twentieth of the time.
    OR COUNT(*) >= 10 AND SUM(s.duration_us) >= (MAX(s.age_seconds) + 1) * 50000
  ORDER BY s.node, SUM(s.duration_us) DESC
message: "{node:node} took up to {longest_ms:number} ms for {command} ({times:plural(time)} in the slow log of the last hour){why}"
impact: "other clients wait meanwhile: the node serves all clients in one thread"
explain: |
  Commands differ by a factor of a million in what they cost. KEYS, SMEMBERS, HGETALL, LRANGE 0 -1, SORT, SUNIONSTORE and scripts grow with
  the data; what was harmless at first becomes slow over time. The slow log keeps commands that ran longer than
  slowlog-log-slower-than, without the time they waited.
  By hand: SLOWLOG GET 128.
explains: [topology/node-slow, clients/latency-monitor-off, host/main-thread-waits]
evidence:
  - { source: "{node:node} SLOWLOG GET", text: "{times} times {command}, the longest {longest_ms} ms, the last {age_seconds:duration} ago" }
  - { node: node, config: slowlog-log-slower-than }
falsepositives:
  - "A single slow call, or an administrator's work that is over."
  - "The machine was overloaded: then all kinds of commands are slow."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/optimization/latency/"
fix:
  - advice: |
      SAVE blocks all clients of {saver} until the file is written; BGSAVE does the same in the background. See who sends it:
        redis-cli -u redis://{saver} SLOWLOG GET 20
      See the calls with their arguments and senders; make each do less: a small COUNT or range, smaller keys, SCAN instead of KEYS:
        redis-cli -u redis://{slow} SLOWLOG GET 20
      Reads from {slow} that may be slightly stale can go to replicas.
tests:
  - name: five times in an hour
    given:
      slow_entry:
        - { node: "h:9001", kind: slow, command: keys, duration_us: 150000, age_seconds: 10 }
        - { node: "h:9001", kind: slow, command: keys, duration_us: 350000, age_seconds: 20 }
        - { node: "h:9001", kind: slow, command: keys, duration_us: 150000, age_seconds: 30 }
      node: [{ node: "h:9001", node_timeout_ms: 15000 }]
    expect: [{ node: "h:9001", command: keys, times: 3, longest_ms: 350, age_seconds: 10 }]
  - name: one of two seconds
    given:
      slow_entry: [{ node: "h:9001", kind: slow, command: sort, duration_us: 2000000, age_seconds: 10 }]
      node: [{ node: "h:9001", node_timeout_ms: 15000 }]
    expect: [{ command: sort }]
  - name: once, short, long ago, or so long that another rule speaks
    given:
      slow_entry:
        - { node: "h:9001", kind: slow, command: keys, duration_us: 150000, age_seconds: 10 }
        - { node: "h:9001", kind: slow, command: get, duration_us: 15000, age_seconds: 10 }
        - { node: "h:9001", kind: slow, command: sort, duration_us: 2000000, age_seconds: 10000 }
        - { node: "h:9001", kind: slow, command: flushall, duration_us: 9000000, age_seconds: 10 }
      node: [{ node: "h:9001", node_timeout_ms: 15000 }]
    expect: []
  - name: many calls of 50 ms that together keep the node busy
    given:
      node: [{ node: "h:1" }]
      slow_entry: [&call { node: "h:1", kind: slow, command: keys, duration_us: 50000, age_seconds: 2 }, *call, *call, *call, *call, *call, *call, *call, *call, *call]
    expect: [{ command: keys, times: 10 }]
