title: A measurement shows what occupies the main thread of a node
severity: warning
basis: observation
key: [node, case]
subjects: [node]
optional: [complaint]
tables:
  # Background work counts if it causes the stalls, or if it takes this percentage of the measurement.
  background:
    columns: [part, min_percent]
    rows: [[expiry, 10], [eviction, 20], [fsync, 25], [fork, 100]]
sql: |
  WITH share AS (
    SELECT s.*, s.basis AS who, COALESCE(' `' || s.keys || '`', '') AS which_keys,
      COALESCE(s.pod || ', ', '') || COALESCE(s.client_name || ', ', '') || COALESCE(s.library || ', ', '')
        || COALESCE('user ' || NULLIF(s.user, 'default') || ', ', '') AS client_details,
      (p.window_ms + 500) / 1000 AS seconds, p.stalls, p.stall_ms, p.worst_ms, p.window_ms,
      s.amount * 100 / p.window_ms AS of_window, s.amount * 1000 / s.count AS microseconds,
      MIN(100, p.busy_ms * 100 / p.window_ms) AS busy, p.commands * 1000.0 / p.window_ms AS total_rate,
      s.amount * 2 >= p.stalled_ms AS fills_stalls, p.stalled_ms * 10 >= p.window_ms AS stalls_often,
      p.stalls >= 2 OR p.stalls = 1 AND p.worst_ms >= COALESCE((SELECT c.timeout_ms FROM complaint AS c), 50) AS hurts,
      s.amount = MAX(s.amount * (s.command IS NOT NULL)) OVER (PARTITION BY s.node) AS is_first
    FROM load_share AS s JOIN ping_series AS p ON p.node = s.node
    WHERE s.resource = 'time'
  ),
  judged AS (
    SELECT s.*, CASE
      WHEN s.part = 'command' AND s.fills_stalls AND s.hurts
        AND (s.microseconds >= 5000 OR s.longest_ms * 2 >= s.worst_ms) THEN 'stalling_command'
      -- Ordinary commands take only a few microseconds.
      WHEN s.part = 'command' AND s.of_window >= 20 AND s.microseconds >= 50 THEN 'costly_command'
      WHEN s.part IN ('command', 'unaccounted') AND s.is_first AND s.busy >= 80 THEN 'saturated'
      -- An iteration over all keys is expensive even if each call is fast.
      WHEN s.part = 'command' AND (s.of_window >= 1 AND s.microseconds >= 50 OR s.microseconds >= 10000
        OR s.command IN ('SCAN', 'KEYS') AND s.count * 20 >= s.window_ms) THEN 'unusual_command'
      WHEN s.part = 'waiting' AND s.fills_stalls AND s.percent >= 30 AND s.stalls >= 3 AND s.stalls_often THEN 'waiting'
      WHEN b.part IS NOT NULL AND s.fills_stalls AND (s.hurts OR s.of_window >= b.min_percent) THEN b.part
      WHEN s.part = 'fork' AND s.microseconds >= 10000 THEN 'slow_fork' END AS "case"
    FROM share AS s LEFT JOIN background AS b ON b.part = s.part
  )
  SELECT j.*, j.percent AS share_percent, j.count * 1000.0 / j.window_ms AS rate, 'result' AS measurement,
    IIF(j."case" IN ('unusual_command', 'slow_fork'), 'notice', NULL) AS severity
  FROM judged AS j WHERE j."case" IS NOT NULL ORDER BY j.amount DESC
message: "{node:node} spent {amount:number} ms on {part}"
impact: All clients of the node wait meanwhile, because commands run in a single thread.
words:
  who:
    counted: ", from {client_host} ({client_details}counted)"
    sampled: ", probably from {client_host} ({client_details}sampled)"
explain: |
  rcdoctor why and rcdoctor watch send PING every 10 ms for some seconds, and divide the time of the main thread by the
  counters in INFO. A part of the work is named as the cause of stalls only if it takes at least half of their time.
breaks: [speed]
evidence:
  - { source: "{node:node} INFO commandstats", text: "{command}: {count:plural(call)}, {amount} ms" }
  - { source: "PING to {node:node}", text: "{stalls:plural(stall)}, the longest {worst_ms} ms" }
falsepositives: ["A batch job or a benchmark that is meant to run at that time."]
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/optimization/latency/"]
fix:
  - advice:
      - text: Change the client that sends {command}, so that each call does less work. A longer timeout in other
          clients only hides the problem.
        if: case = stalling_command
      - text: Make the client send {command} less often, or apply it to less data.
        if: case = costly_command unusual_command
      - text: Use SCAN instead of KEYS.
        if: command = KEYS
      - text: Use UNLINK instead of DEL.
        if: [case = stalling_command, command = DEL]
      - text: Read large collections in batches, with HSCAN, SSCAN or smaller ranges.
        if: command = HGETALL HKEYS HVALS SMEMBERS LRANGE ZRANGE ZREVRANGE ZRANGEBYSCORE XRANGE XREVRANGE
      - text: Split the script into shorter calls.
        if: [case = stalling_command, command = EVAL EVALSHA EVAL_RO EVALSHA_RO FCALL FCALL_RO]
      - text: Check whether a few keys cause the load.
        if: case = saturated
        rcdoctor: keys {node} --hot
      - text: Pipeline the commands, read from replicas, or spread the keys over more masters.
        if: case = saturated
      - text: Add random jitter to TTLs that are set at the same time.
        if: part = expiry
      - text: If the values are large, free them in a background thread.
        if: part = expiry
        on: node.shard
        set: lazyfree-lazy-expire yes
      - text: Give the node more memory, or find out what uses its memory.
        if: part = eviction
        rcdoctor: why memory {node}
      - text: Save less often, or save on a replica. Check the settings save and auto-aof-rewrite-min-size, and whether
          a client sends BGSAVE.
        if: part = fork
      - text: Move the AOF to a faster, dedicated disk. If appendfsync is always and you can afford to lose a second of
          writes, change it to everysec.
        if: part = fsync
      - text: No command explains the delay. Check the node's host for CPU limits, swapping and competing processes.
        if: part = waiting
      - if: not in container
        rcdoctor: scan {node} --ssh
      - text: Measure again to see the names of the keys and clients.
        if: [has_keys, not keys]
        rcdoctor: why slow {node} --include-user-data
      - text: The server does not show which client is responsible. To find out, capture the traffic as root on the
          server's host.
        if: [command, not client_host]
        rcdoctor: scan {node} --capture 10s --include-user-data
cases:
  stalling_command:
    message: >-
      {node:node} stalled for {stall_ms} ms, {stalls:plural(time)} in {seconds} s. It spent {percent}% of its busy
      time on {command}{which_keys}{who}
  costly_command:
    message: >-
      {node:node} spends {percent}% of its busy time on {command}{which_keys}{who}. In total, there are
      {rate:plural(call)} per second, averaging {microseconds:number} µs each
  saturated:
    message: >-
      {node:node} is {busy}% busy with {total_rate:number} commands per second. The command that takes the most time is
      {command}{who}
  unusual_command:
    message: >-
      {node:node} ran {command}{which_keys} {count:plural(time)} in {seconds} s{who}. These calls took {percent}% of
      its busy time
  expiry:
    message: >-
      {node:node} stalled for up to {worst_ms} ms. In {seconds} s, {count:number} keys expired, which took {percent}%
      of its busy time
  eviction:
    message: >-
      {node:node} stalled for up to {worst_ms} ms. In {seconds} s, {count:number} keys were evicted, which took
      {percent}% of its busy time
  fork:
    message: >-
      {node:node} stalled for up to {worst_ms} ms. In {seconds} s, it forked {count:plural(time)} for background saves,
      which took {percent}% of its busy time
  slow_fork:
    message: "{node:node} forked {count:plural(time)} for background saves, which took {amount} ms"
  fsync:
    message: >-
      {node:node} stalled for up to {worst_ms} ms. In {seconds} s, it waited {amount:number} ms for the AOF to be
      written ({percent}% of its busy time)
  waiting:
    message: >-
      {node:node} stalled for up to {worst_ms} ms. Over {seconds} s, it spent {percent}% of its busy time waiting,
      possibly for a CPU, for swap or for the network
  cpu_limit:
    basis: observation
    sql: |
      SELECT p.node AS node, COALESCE(h.processor_limit, c.processor_limit) AS percent, p.stalls AS stalls,
        p.worst_ms AS worst_ms, p.stalled_ms AS amount, 'cpu_limit' AS "case", 'result' AS measurement
      FROM ping_series AS p
      LEFT JOIN host_process AS h ON h.node = p.node
      LEFT JOIN pod AS c ON c.node = p.node
      -- Other processes in the container, such as health checks, can also use up the CPU quota.
      -- Clients are the likely cause of the stalls only if the server itself used a large part of the quota.
      WHERE percent < 100 AND p.stalls >= 3 AND p.busy_ms * 2 >= p.stalls * percent
        AND p.busy_ms * 500 >= p.window_ms * percent AND p.commands > 100
    message: "{node:node} stalled for up to {worst_ms} ms, probably because of its CPU limit ({percent}% of one CPU)"
    evidence: [{ source: "PING to {node:node}", text: "{stalls:plural(stall)}, the longest {worst_ms} ms" }]
    fix:
      - advice:
          - text: Raise or remove the node's CPU limit.
