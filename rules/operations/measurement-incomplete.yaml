title: A measurement of the load is incomplete
severity: notice
basis: observation
key: [reason, commands]
subjects: []
sql: |
  WITH gap AS (
    SELECT g.node, g.reason, GROUP_CONCAT(g.command, ', ') AS commands,
      ROW_NUMBER() OVER (PARTITION BY g.reason ORDER BY g.node) AS position
    FROM measurement_gap AS g GROUP BY g.node, g.reason
  )
  SELECT g.reason AS reason, g.commands AS commands, COUNT(*) AS count, 'gap' AS measurement,
    GROUP_CONCAT(IIF(g.position <= 10, g.node, NULL), ', ') || IIF(COUNT(*) > 10, ', ...', '') AS nodes
  FROM gap AS g GROUP BY g.reason, g.commands HAVING MIN(g.position) <= 10
message: "{reason}"
impact: A cause or a client may have been missed.
words:
  reason:
    no_answer: "{nodes} did not respond during all or part of the measurement"
    skipped: >-
      The measurement skipped {count:plural(node)} with the least CPU usage ({nodes}). A higher --parallel measures more
      nodes at once
    reset: >-
      The load of {nodes} is unknown, because the counters were reset during each attempt. Pause any job that runs
      CONFIG RESETSTAT, or use a shorter --for
    too_many_clients: >-
      The clients of {nodes} were not listed, because CLIENT LIST can stall a server with over 10,000 connections
    refused: >-
      {nodes} rejected {commands}, so a cause or a client may have been missed. Use --user with a user that has this
      permission
explain: |
  A measurement needs two connections to each node, counters that are not reset meanwhile, and permission to run INFO,
  CLIENT LIST, SLOWLOG and SCAN. It shows only what happens while it runs.
falsepositives: ["A gap on a node that the application does not use."]
references: ["https://redis.io/docs/latest/commands/info/"]
fix:
  - advice:
      - text: If the problem is intermittent, record it.
        rcdoctor: watch {all.seed}
cases:
  unaccounted:
    basis: observation
    key: [node, command]
    sql: |
      SELECT s.node AS node, s.command AS command, s.amount AS amount, 'gap' AS measurement
      FROM load_share AS s JOIN ping_series AS p ON p.node = s.node
      WHERE s.part = 'unaccounted' AND s.amount * 50 >= p.window_ms
    message: >-
      {amount:number} ms spent on {command} on {node:node} could not be attributed, because the server does not report
      how many of these calls came from scripts
  quiet:
    basis: observation
    key: [measurement]
    sql: |
      SELECT (MIN(p.window_ms) + 500) / 1000 AS seconds, 'gap' AS measurement
      FROM complaint AS c, ping_series AS p WHERE c.symptom IN ('slow', 'timeout')
      HAVING MAX(p.stalls) = 0 AND MAX(p.busy_ms * 100 / p.window_ms) < 10
    message: >-
      The measurement covers only {seconds} s. If the problem is intermittent, use a longer --for, or leave rcdoctor
      watch running to record which client causes a stall
