title: The slow log is disabled
severity: notice
fix_kind: choice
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
