title: The main thread of a server is blocked most of the time
severity: warning
basis: inference
rests_on: event loop time that is not spent on a CPU
applies: ">=7.2"
key: [node]
subjects: [node]
confirm: 2s
parameters:
  cycle_ms: { default: 20, unit: milliseconds, meaning: Shortest event loop iteration that is reported. }
sql: |
  SELECT l.node AS node, CAST(i.value AS INTEGER) / 1000 AS cycle_ms,
    IIF(p.aof_enabled AND c.value = 'always', 'fsync', 'unknown') AS what, 0 AS last_seconds
  FROM rate AS l
  JOIN rate AS u ON u.node = l.node AND u.name = 'used_cpu_user_main_thread'
  JOIN rate AS s ON s.node = l.node AND s.name = 'used_cpu_sys_main_thread'
  JOIN info AS i ON i.node = l.node AND i.field = 'instantaneous_eventloop_duration_usec'
  LEFT JOIN persistence AS p ON p.node = l.node
  LEFT JOIN config AS c ON c.node = l.node AND c.name = 'appendfsync' AND c.origin = 'live'
  -- Event loop time minus CPU time is the time that the main thread spent waiting.
  WHERE l.name = 'eventloop_duration_sum'
    AND l.difference / 1e3 - (u.difference + s.difference) * 1e3 > MAX(150, l.window_ms * 0.8)
    -- Many short waits are normal with appendfsync always, or on a busy host.
    AND cycle_ms >= :cycle_ms
message: "The main thread of {node:node} spends most of its time waiting, probably {what}"
impact: "Each iteration of the event loop takes about {cycle_ms:number} ms, which delays all requests to the node."
words:
  what:
    fsync: for fsync (appendfsync always)
    unknown: for CPU time, disk I/O, swap or DNS
explain: |
  A server measures how long its event loop is busy, and the kernel counts the CPU time of that thread. The difference
  is time in which the server was blocked. The slow log shows only the waits during a command.
symptom_of: [speed]
breaks: [speed]
explains: [replication/replica-lagging]
evidence:
  - { node: node, info: instantaneous_eventloop_duration_usec }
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
