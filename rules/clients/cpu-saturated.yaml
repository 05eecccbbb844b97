title: The main thread of a node is saturated
severity: warning
basis: observation
key: [node]
subjects: [node]
optional: [config]
sql: |
  WITH used AS MATERIALIZED (
    SELECT r.node AS node, MIN(r.window_ms) AS window_ms,
      SUM(CASE WHEN r.name LIKE '%main_thread' THEN r.per_second END) AS main,
      SUM(CASE WHEN r.name NOT LIKE '%main_thread' THEN r.per_second END) AS whole
    FROM rate AS r
    WHERE r.name IN ('used_cpu_sys_main_thread', 'used_cpu_user_main_thread', 'used_cpu_sys', 'used_cpu_user')
    GROUP BY r.node
  ),
  threaded AS MATERIALIZED (
    SELECT c.node AS node FROM config AS c
    WHERE c.origin = 'live' AND c.name = 'io-threads' AND CAST(c.value AS INTEGER) > 1
  ),
  share AS (
    -- Before 6.2, INFO does not report the CPU time of the main thread.
    -- Use the CPU time of the process instead, unless I/O threads are enabled.
    SELECT u.node AS node, u.window_ms, COALESCE(u.main, CASE WHEN t.node IS NULL THEN u.whole END) AS used,
      IIF(t.node IS NULL, '', 'threaded') AS polling
    FROM used AS u
    LEFT JOIN threaded AS t ON t.node = u.node
  )
  SELECT s.node AS node, CAST(s.used * 100 AS INTEGER) AS percent,
    COALESCE(r.per_second, a.commands_per_second) AS commands_per_second,
    c.command AS command, c.amount * 1000 / c.count AS mean_us, c.percent AS share, c.client_host AS client_host,
    CASE WHEN c.client_host IS NOT NULL THEN 'client' WHEN c.node IS NOT NULL THEN 'command' ELSE '' END AS how,
    IIF(s.window_ms < 1500, 'brief', NULL) AS "case", s.polling AS polling,
    CAST(s.used * 100 AS INTEGER) AS share_percent
  FROM share AS s
  LEFT JOIN activity AS a ON a.node = s.node
  LEFT JOIN rate AS r ON (r.node, r.name) = (s.node, 'total_commands_processed')
  LEFT JOIN load_share AS c ON c.node = s.node AND c.part = 'command' AND c.percent >= 50
  -- Azure recommends keeping the sustained load below 80%.
  -- A thread that shares its CPU with other processes can be saturated well below 100%.
  WHERE s.used > 0.8
  GROUP BY s.node
message: >-
  The main thread of {node:node} is busy {percent}% of the time ({commands_per_second:plural(command)} per second)
cause: "{how}"
impact: >-
  Near 100%, latency rises for all clients of the node.{polling}
words:
  polling: { threaded: " With I/O threads, Valkey also uses CPU time to poll them, so the real load may be lower." }
  how:
    command: "most of the load is from {command} commands"
    client: "most of the load is from {command} commands sent by {client_host}"
explain: |
  All commands run in one thread, on one CPU. Once that thread is saturated, additional clients only increase latency.
  The load can come from a few expensive commands or from many cheap ones. The commands_per_second value distinguishes
  the two cases. I/O threads offload network reads and writes, but not command execution. To check manually, watch
  used_cpu_user_main_thread and used_cpu_sys_main_thread in INFO cpu (6.2+), or run top -H on the host.
breaks: [speed]
evidence:
  - source: "{node:node} INFO commandstats"
    text: "{command}: {share}% of total command time, {mean_us:number} µs per call"
  - { node: node, info: used_cpu_user_main_thread }
  - { node: node, info: used_cpu_sys_main_thread }
falsepositives:
  - "A brief burst, since the rule measures only two seconds."
  - "Other threads and background saves are not counted."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/optimization/latency/"
  - "https://learn.microsoft.com/azure/azure-cache-for-redis/cache-best-practices-server-load"
fix:
  - advice:
      - text: Measure which commands and clients use the CPU time.
        rcdoctor: why slow {node}
cases:
  # If the CPU sample is shorter than 1.5 seconds, measure again to rule out a brief spike.
  brief:
    confirm: 2s
