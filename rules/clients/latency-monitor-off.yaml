title: The latency monitor is disabled on a node with latency spikes
severity: notice
fix_kind: choice
applies: ">=3.0"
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
tests:
  - name: five pauses
    given:
      config: [{ node: "h:9001", name: latency-monitor-threshold, value: "0", origin: live }]
      slow_entry:
        - { node: "h:9001", kind: slow, command: a, duration_us: 200000, age_seconds: 1 }
        - { node: "h:9001", kind: slow, command: b, duration_us: 300000, age_seconds: 2 }
        - { node: "h:9001", kind: slow, command: c, duration_us: 200000, age_seconds: 3 }
        - { node: "h:9001", kind: slow, command: d, duration_us: 200000, age_seconds: 4 }
        - { node: "h:9001", kind: slow, command: "e", duration_us: 200000, age_seconds: 5 }
    expect: [{ node: "h:9001", times: 5, longest_ms: 300 }]
  - name: off, and nothing is slow; or on
    given:
      config:
        - { node: "h:9001", name: latency-monitor-threshold, value: "0", origin: live }
        - { node: "h:9002", name: latency-monitor-threshold, value: "100", origin: live }
      slow_entry: [{ node: "h:9001", kind: slow, command: a, duration_us: 20000, age_seconds: 1 }]
    expect: []
