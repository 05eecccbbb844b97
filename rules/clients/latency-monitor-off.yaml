title: The latency monitor is disabled on a node with latency spikes
severity: notice
fix_kind: choice
key: [node]
subjects: [node]
sql: |
  SELECT c.node AS node, COUNT(*) AS times, MAX(s.duration_us) / 1000 AS longest_ms
  FROM config AS c
  JOIN slow_entry AS s ON s.node = c.node AND s.age_seconds <= 3600 AND s.duration_us >= 100000
  WHERE c.origin = 'live' AND c.name = 'latency-monitor-threshold' AND CAST(c.value AS INTEGER) = 0
  GROUP BY c.node
  -- A disabled latency monitor is the default, and matters only on a node that repeatedly runs slow commands.
  HAVING COUNT(*) >= 5
message: >-
  {node:node} ran {times:plural(command)} slower than 100 ms in the last hour, and its latency monitor is disabled
impact: "Latency spikes from fork, fsync, key expiration and eviction are not recorded."
explain: |
  The latency monitor records events that took longer than latency-monitor-threshold milliseconds, by event type.
  LATENCY DOCTOR analyzes these events. The monitor is disabled by default and has negligible overhead.
symptom_of: [speed]
evidence:
  - { node: node, config: latency-monitor-threshold }
  - { source: "{node:node} SLOWLOG GET", text: "{times} entries over 100 ms, the longest {longest_ms} ms" }
falsepositives:
  - "The rule does not report nodes without slow commands."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/optimization/latency-monitor/"
fix:
  - title: record latency events of 100 ms or more
    risk: safe
    on: node
    run: [CONFIG, SET, latency-monitor-threshold, "100"]
    undo: [CONFIG, SET, latency-monitor-threshold, "0"]
    check: { gone_within: 10s }
  - { title: persist the change, risk: safe, on: node, run: [CONFIG, REWRITE] }
