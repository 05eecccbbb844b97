title: Slow AOF fsync calls are blocking writes
severity: error
key: [node]
subjects: [node]
sql: |
  SELECT c.node AS node, c.total AS delayed, n.uptime_seconds AS uptime_seconds,
    IIF(c.trend = 'growing' OR c.trend = 'recent' AND c.recent >= 10, NULL, 'warning') AS severity
  FROM counter AS c
  JOIN node AS n ON n.node = c.node
  JOIN persistence AS p ON p.node = c.node AND p.aof_enabled = 1
  WHERE c.name = 'aof_delayed_fsync' AND c.total >= 10 AND c.trend <> 'past'
message: >-
  {node:node} has stalled {delayed} times in {uptime_seconds:duration} because the disk could not keep up with AOF
  writes
impact: "Each stall blocks all clients for up to two seconds. During a long stall, other nodes may consider the node
  down."
explain: |
  With appendfsync everysec, a background thread calls fsync once a second. If the last fsync is not done after two
  seconds, the main thread blocks on the next write. This stalls all processing, including cluster bus pings. The
  counter aof_delayed_fsync rises each time. Common causes are a slow or shared disk, a rewrite or an RDB save that
  fills the disk's queue, and cloud volumes that have used up their burst credits.
  To check manually: aof_delayed_fsync in INFO persistence, "Asynchronous AOF fsync is taking too long" in the log,
  iostat -x 1 on the host.
breaks: [speed]
evidence:
  - { node: node, info: aof_delayed_fsync }
  - { node: node, config: appendfsync }
  - { node: node, config: no-appendfsync-on-rewrite }
falsepositives:
  - "A backup that has used the same disk in the last minutes."
references:
  - "redis/redis#10287"
  - "redis/redis#3025"
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/optimization/latency/"
fix:
  - advice: &steps
      - text: Check how busy the disk is, and move the AOF to a faster or dedicated disk.
        shell: iostat -x 1 5
        where: host
        read_only: true
      - text: If the stalls occur only during saves and rewrites, consider enabling no-appendfsync-on-rewrite. A host
          failure can then lose up to 30 seconds of writes.
cases:
  reported:
    severity: warning
    sql: |
      SELECT r.node AS node, r.count AS count, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'aof-fsync-slow'
    message: "{node:node} stalled {count:plural(time)} because an AOF fsync took more than two seconds"
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice: *steps
