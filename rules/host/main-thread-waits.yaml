title: The main thread of a server is blocked most of the time
severity: error
client_effect: slow
applies: ">=7.2"
key: [node]
subjects: [node]
confirm: 2s
sql: |
  WITH loop AS (
    -- Event loop time minus CPU time is the time that the main thread spent waiting.
    -- The column "now" is the wait during the scan, and the column "ever" is the wait since startup.
    SELECT n.node AS node, l.window_ms AS window_ms, l.difference / 1e6 - u.difference - s.difference AS now,
      CAST(i.value AS INTEGER) / 1e6 - a.main_cpu_user_seconds - a.main_cpu_system_seconds AS ever,
      n.origin IS NOT 'pasted' AND n.uptime_seconds <= 600 AS is_new
    FROM node AS n
    JOIN info AS i ON i.node = n.node AND i.field = 'eventloop_duration_sum'
    JOIN activity AS a ON a.node = n.node
    LEFT JOIN rate AS l ON l.node = n.node AND l.name = 'eventloop_duration_sum'
    LEFT JOIN rate AS u ON u.node = n.node AND u.name = 'used_cpu_user_main_thread'
    LEFT JOIN rate AS s ON s.node = n.node AND s.name = 'used_cpu_sys_main_thread'
  )
  SELECT l.node AS node, IIF(p.aof_enabled AND c.value = 'always', 'fsync', 'unknown') AS what
  FROM loop AS l
  LEFT JOIN persistence AS p ON p.node = l.node
  LEFT JOIN config AS c ON c.node = l.node AND c.name = 'appendfsync' AND c.origin = 'live'
  WHERE l.now > 0.15 AND l.now * 1000 > l.window_ms * 0.8
    -- A sample of under a second may miss the waits, so recent ones make rcdoctor take a longer sample.
    OR COALESCE(l.window_ms, 0) < 1000 AND l.is_new AND l.ever > 5
message: "The main thread of {node:node} spends most of its time waiting {what}"
impact: "All requests to the node are delayed, although no command is slow."
words:
  what:
    fsync: for fsync on a slow disk (appendfsync always)
    unknown: for CPU time, disk I/O or swap
explain: |
  A server measures how long its event loop is busy, and the kernel counts the CPU time of that thread. The difference
  is time in which the server was blocked. The slow log does not show it.
symptom_of: [speed]
breaks: [speed]
explains: [replication/replica-lagging]
evidence:
  - { node: node, info: eventloop_duration_sum }
  - { node: node, info: used_cpu_user_main_thread }
falsepositives:
  - "A load test with appendfsync always."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/optimization/latency/"
fix:
  - advice:
      - text: Move the AOF to a faster disk. If you can afford to lose a second of writes in a crash, use appendfsync
          everysec instead.
        if: what = fsync
      - text: Check whether the host is short of CPU time, waits for its disk, or swaps.
        if: not in container
        shell: vmstat 1 5
        where: host
        read_only: true
      - rcdoctor: scan {node} --ssh
      - text: Check the CPU limit of the container, the speed of its volume, and the other workloads on its host.
        if: in container
