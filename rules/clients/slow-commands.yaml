title: A command is slow
severity: warning
basis: observation
key: [node, command]
subjects: [node]
parameters:
  milliseconds: { default: 100, unit: ms, meaning: duration at which a command is considered slow }
tables:
  # Commands whose cost grows with the data. The slow log measures elapsed time, so a single entry for any other
  # command usually means that the process was not scheduled.
  costly:
    columns: [pattern]
    rows: [[keys], [del], [flush*], [save], [debug*], [sort*], [eval*], [fcall*], [exec], ["*range*"], ["[sz]union*"],
      ["[sz]inter*"], ["[sz]diff*"], [hgetall], [hkeys], [hvals], [smembers], [lrem], ["[lx]trim"], [copy], [dump],
      [lcs], [bitop], [geo*], [publish], ["*.*"], ["*scan"], ["m[gs]et"]]
sql: |
  WITH costly_command AS (
    SELECT s.command AS command, MIN(o.pattern) AS pattern
    FROM (SELECT DISTINCT e.command AS command FROM slow_entry AS e) AS s
    JOIN costly AS o ON s.command GLOB o.pattern
    GROUP BY s.command
  )
  SELECT s.node AS node, s.command AS command, COUNT(*) AS times, MAX(s.duration_us) / 1000 AS longest_ms,
    MIN(s.age_seconds) AS age_seconds, IIF(s.command = 'save', 'save', NULL) AS "case",
    -- Raise the severity to "error" if repeated calls blocked the node for a quarter of the last five seconds.
    CASE WHEN MIN(s.age_seconds) > 600 THEN 'notice'
      WHEN MIN(s.age_seconds) <= 2 AND SUM(s.duration_us * (s.age_seconds < 5)) >= 1250000 AND COUNT(*) > 1
        AND MAX(c.pattern) IS NOT NULL THEN 'error' END AS severity,
    IIF(s.command = 'publish' AND EXISTS (SELECT 1 FROM info AS i
      WHERE i.node = s.node AND i.field = 'pubsub_patterns' AND i.value + 0 > 5000), 'patterns', '') AS why,
    MIN(s.client_host) AS client_host, s.command AS command_name,
    IIF(COUNT(DISTINCT s.client_host) = 1 AND COUNT(s.client_host) = COUNT(*), 'one', '') AS who,
    MIN(s.age_seconds) AS last_seconds,
    -- A command that recurs is not over between two of its calls.
    MIN(s.age_seconds) > MAX(60, 5 * (MAX(s.age_seconds) - MIN(s.age_seconds)) / COUNT(*)) AS is_over
  FROM slow_entry AS s
  JOIN node AS n ON n.node = s.node
  LEFT JOIN costly_command AS c ON c.command = s.command
  WHERE s.age_seconds <= 3600 AND s.duration_us >= :milliseconds * 100
    -- Skip the stalls that clients/event-loop-blocked reports.
    AND (c.pattern IS NULL OR c.pattern IN ('*scan', 'm[gs]et')
      OR s.duration_us / 500 < COALESCE(n.node_timeout_ms, 15000))
    -- Skip key migrations, which another rule reports, and the commands of monitoring tools such as rcdoctor.
    AND substr(s.command, 1, instr(s.command || '|', '|') - 1) NOT IN ('migrate', 'restore', 'restore-asking', 'acl',
      'auth', 'client', 'cluster', 'command', 'commandlog', 'config', 'hello', 'info', 'latency', 'memory', 'ping',
      'replconf', 'slowlog')
  GROUP BY s.node, s.command
  HAVING SUM(s.duration_us >= :milliseconds * 1000) >= 3 OR c.pattern IS NOT NULL AND (
    MAX(s.duration_us) >= :milliseconds * 10000 AND s.command <> 'scan'
    -- Many moderately slow calls are a problem too, if together they block the node for at least 5% of the time.
    OR COUNT(*) >= 10 AND SUM(s.duration_us) - MAX(s.duration_us) >= (MAX(s.age_seconds) + 1) * 50000)
  -- List the findings that name a client first. A replica's slow log names no client for replicated commands.
  ORDER BY who DESC, s.node, SUM(s.duration_us) DESC
message: >-
  The "{command}" command{who} took up to {longest_ms:number} ms on {node:node}
  ({times:plural(slow log entry|slow log entries)} in the last hour){why}
impact: "A slow command delays all other clients of the node, because commands run in a single thread. If the
  command does little work, the server was probably waiting for a CPU."
words:
  who: { one: " from {client_host}" }
  why: { patterns: ". Each message is matched against thousands of PSUBSCRIBE patterns" }
explain: |
  The cost of commands varies by a factor of a million. KEYS, SMEMBERS, HGETALL, LRANGE 0 -1, SORT, SUNIONSTORE and
  scripts get slower as the data grows. The slow log keeps commands that ran longer than slowlog-log-slower-than,
  excluding time spent waiting. In a capture the time is measured from the last byte of the request to the first byte of
  the reply. To check manually, run SLOWLOG GET 128.
symptom_of: [execution]
breaks: [speed]
may_cause: [host/main-thread-waits, clients/cpu-saturated]
evidence:
  - source: "{node:node} SLOWLOG GET"
    text: "{command}: {times} calls, longest {longest_ms} ms, most recent {age_seconds:duration} ago"
  - { node: node, config: slowlog-log-slower-than }
falsepositives:
  - "A single slow call, or an administrative task that has finished."
  - "An overloaded host, on which all commands are slow."
  - "Blocking commands (BLPOP, WAIT, XREAD BLOCK), and commands pipelined behind them."
  - "A slow network, on which the handshake is equally slow."
  - "A request that only waited behind another client's slow command."
  - "A command whose request and reply are too small to explain the delay (see traffic/server-stall)."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/optimization/latency/"
fix:
  - advice:
      - text: Look up the arguments and the client in the slow log.
        run: SLOWLOG GET 20
      - text: Use SCAN instead of KEYS in the application.
        if: command_name = keys
      - text: Use UNLINK instead of DEL for large keys.
        if: command_name = del
      - text: If the flush is intended, make the client add the ASYNC option.
        if: command_name = flushall flushdb
      - text: Read large hashes in batches with HSCAN, and large sets with SSCAN.
        if: command_name = hgetall hkeys hvals smembers
      - text: Request a smaller range or count in each call.
        if: command_name = lrange zrange zrevrange zrangebyscore xrange xrevrange scan hscan sscan zscan
      - text: Use fewer or smaller input keys, or compute the result less often and reuse it.
        if: command_name = sort sunion sinter sdiff zunion zinter zdiff sunionstore sinterstore sdiffstore zunionstore
          zinterstore zdiffstore
      - text: Split the work of the script into several short calls.
        if: command_name = eval evalsha eval_ro evalsha_ro fcall fcall_ro
      - text: Use BGSAVE instead of SAVE.
        if: command_name = save
      - text: Reduce the number of PSUBSCRIBE patterns and subscribers, or publish smaller messages.
        if: command_name = publish
cases:
  save:
    fix:
      - advice:
          - text: Find the client in the slow log, and make it use BGSAVE instead of SAVE.
            run: SLOWLOG GET 20
  capture:
    basis: observation
    key: [client, node, command]
    subjects: { node: node, client: about }
    sql: |
      SELECT s.client AS client, s.node AS node, s.command AS command, COUNT(*) AS count,
        CAST(MAX(s.ms) AS INTEGER) AS ms, s.request_frame AS request_frame, s.reply_frame AS reply_frame,
        s.stream AS stream, LOWER(s.command) AS command_name
      FROM slow_request AS s
      WHERE s.ms >= :milliseconds AND s.unanswered IS NOT 1 AND s.cheap IS NOT 1
        -- Skip requests that were delayed by the network (a slow handshake, lost packets) or by a zero TCP window.
        AND NOT EXISTS (SELECT 1 FROM flow AS f
          WHERE f.stream = s.stream AND (f.handshake_ms * 2 > s.ms OR f.client_zero_windows > 0
            OR MAX(f.client_unheard_s, f.server_unheard_s) * 2000 > s.ms))
        -- A slow command delays the requests of all other connections. Report that command, not the delayed requests.
        AND NOT EXISTS (SELECT 1 FROM slow_request AS o
          WHERE o.node = s.node AND o.stream <> s.stream AND o.ms > s.ms
            AND o.began_s <= s.began_s AND o.ended_s + 0.01 >= s.ended_s)
      GROUP BY s.client, s.node, s.command
    message: "{command} from {client} took up to {ms} ms on {node:node} ({count:plural(slow call)})"
    evidence:
      - source: "{client} to {node:node}"
        text: "{command}: {ms} ms, frames {request_frame} and {reply_frame}, tcp.stream eq {stream}"
  delays_client:
    basis: observation
    suspect: true
    symptom_of: []
    breaks: []
    may_cause: []
    key: [node, command_name, case]
    sql: |
      WITH slow AS (
        SELECT s.*, c.symptom,
          s.duration_us >= 1000 * COALESCE(c.timeout_ms, IIF(c.symptom = 'slow', 100, 1000)) AS hurts
        FROM complaint AS c, slow_entry AS s WHERE s.kind = 'slow' AND s.age_seconds < 3600
      )
      SELECT s.node AS node, s.command AS command, LOWER(s.command) AS command_name, 'delays_client' AS "case",
        MAX(s.duration_us) / 1000 AS amount, MIN(s.age_seconds) AS age_seconds,
        -- One slow call can cause a timeout, but only repeated slow calls make a server slow in general.
        IIF(SUM(s.hurts) >= 3 OR MAX(s.hurts AND s.age_seconds < 300) AND SUM(s.hurts) > (s.symptom = 'slow'),
          NULL, 'notice') AS severity
      FROM slow AS s WHERE s.hurts OR s.duration_us >= 50000 GROUP BY s.node, s.command
    message: "{command} took up to {amount:number} ms on {node:node}, and was last slow {age_seconds:duration} ago"
    evidence: []
