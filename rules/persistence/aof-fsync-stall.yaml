title: The disk is too slow for the AOF
severity: warning
basis: observation
data_loss: true
key: [node]
subjects: [node]
sql: |
  SELECT c.node AS node, c.total AS delayed, n.uptime_seconds AS uptime_seconds,
    IIF(c.trend = 'growing', 0, NULL) AS last_seconds
  FROM counter AS c
  JOIN node AS n ON n.node = c.node
  JOIN persistence AS p ON p.node = c.node AND p.aof_enabled = 1
  WHERE c.name = 'aof_delayed_fsync' AND c.total >= 10 AND c.trend <> 'past'
message: "An AOF fsync on {node:node} took more than two seconds {delayed:plural(time)} in {uptime_seconds:duration}"
impact: "Clients may stall while the server writes to the busy disk, and a power failure would lose more writes."
explain: |
  With appendfsync everysec, a background thread calls fsync once a second. If the last fsync is not done after two
  seconds, the main thread writes anyway. If that write blocks, all processing stalls, including cluster bus pings. The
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
    basis: observation
    sql: |
      SELECT r.node AS node, r.count AS count, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'aof-fsync-slow'
    message: "An AOF fsync on {node:node} took more than two seconds {count:plural(time)}"
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice: *steps
