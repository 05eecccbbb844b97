title: Several nodes on one host save at the same time
severity: notice
key: [machine]
subjects: [node]
sql: |
  WITH save AS (
    SELECT l.machine AS machine, l.node AS node, m.used_bytes AS used_bytes, m.host_bytes AS host_bytes,
      COALESCE(p.saving, 0) OR COALESCE(p.aof_rewriting, 0) AS running, p.saved_at AS saved_at,
      -- Check that the node has really saved, because rdb_last_save_time is the startup time until the first save.
      p.save_seconds >= 0 AS saved
    FROM placement AS l
    JOIN persistence AS p ON p.node = l.node
    JOIN memory AS m ON m.node = l.node
  )
  SELECT s.machine AS machine, COUNT(*) AS nodes, MIN(s.node) AS node, SUM(s.used_bytes) AS used_bytes,
    MAX(s.host_bytes) AS host_bytes
  FROM save AS s
  WHERE s.running OR (
    s.saved AND EXISTS (
      SELECT 1 FROM save AS o
      WHERE o.machine = s.machine AND o.node <> s.node AND o.saved AND ABS(o.saved_at - s.saved_at) <= 5
    )
  )
  GROUP BY s.machine
  HAVING COUNT(*) >= 2 AND SUM(s.used_bytes) * 4 > MAX(s.host_bytes)
message: '{nodes:plural(node)} on host "{machine}" save at the same time ({used_bytes:bytes} of data,
  {host_bytes:bytes} of host memory)'
impact: >-
  Copy-on-write memory and disk load peak on all these nodes at once, which can trigger the OOM killer.
explain: |
  While a save runs, each page that is written to is copied: in the worst case memory usage doubles. Save points count
  from startup, so nodes that were started together with the same settings keep saving at the same time. If the nodes
  share a host, their memory peaks add up.
evidence:
  - { node: node, info: rdb_last_save_time }
  - { node: node, config: save }
falsepositives:
  - "Small datasets. They are not reported if they total less than 25% of the host's memory."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/"
fix:
  - advice:
      - text: Give the servers on this host different save intervals, or schedule their saves one after another with
          cron.
