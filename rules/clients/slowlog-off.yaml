title: The slow log is disabled
severity: notice
fix_kind: choice
applies: ">=3.0"
key: [node]
subjects: [node]
sql: |
  SELECT c.node AS node, MIN(c.name) AS name, MIN(c.value) AS value,
    CASE WHEN MIN(c.name) LIKE '%-len' THEN '128' ELSE '10000' END AS wanted
  FROM config AS c
  WHERE c.shadowed IS NULL
    AND (
      (c.name IN ('slowlog-log-slower-than', 'commandlog-execution-slower-than') AND CAST(c.value AS INTEGER) < 0)
      OR (c.name IN ('slowlog-max-len', 'commandlog-slow-execution-max-len') AND CAST(c.value AS INTEGER) = 0)
    )
  GROUP BY c.node
message: "The slow log is disabled on {node:node} ({name} is {value})"
impact: "Latency problems can't be traced to the commands that caused them."
explain: |
  The slow log is an in-memory list of recent commands that ran longer than slowlog-log-slower-than microseconds. Its
  overhead is negligible. A negative threshold disables the log, 0 logs everything, and slowlog-max-len 0 keeps nothing.
evidence:
  - { node: node, config: slowlog-log-slower-than }
  - { node: node, config: slowlog-max-len }
falsepositives:
  - "The defaults of 10000 microseconds and 128 entries."
references:
  - "https://redis.io/docs/latest/commands/slowlog/"
fix:
  - title: log the last 128 commands slower than 10 ms
    risk: safe
    on: node
    run: [CONFIG, SET, "{name}", "{wanted}"]
    undo: [CONFIG, SET, "{name}", "{value}"]
    check: { gone_within: 10s }
  - { title: "persist the change on {node}", risk: safe, on: node, run: [CONFIG, REWRITE] }
  - advice:
      - text: Enable the slow log.
        set: "{name} {wanted}"
tests:
  - name: switched off
    given: { config: [{ node: "h:9001", name: slowlog-log-slower-than, value: "-1", origin: live }] }
    expect: [{ node: "h:9001", name: slowlog-log-slower-than, value: "-1" }]
  - name: no room for entries
    given: { config: [{ node: "h:9001", name: slowlog-max-len, value: "0", origin: live }] }
    expect: [{ node: "h:9001" }]
  - name: as delivered, or everything is logged
    given:
      config:
        - { node: "h:9001", name: slowlog-log-slower-than, value: "10000", origin: live }
        - { node: "h:9001", name: slowlog-max-len, value: "128", origin: live }
        - { node: "h:9002", name: slowlog-log-slower-than, value: "0", origin: live }
        - { node: "h:9003", name: slowlog-log-slower-than, value: "-1", origin: "/c/redis.conf", shadowed: 1 }
    expect: []
