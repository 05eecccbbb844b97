title: A command blocked a node for a long time
severity: error
basis: observation
key: [node]
subjects: [node]
tables:
  # Commands whose cost grows with the data. The slow log measures elapsed time, so a single entry for any other
  # command usually means that the process was not scheduled.
  costly:
    columns: [pattern]
    rows: [[keys], [del], [flush*], [save], [debug*], [sort*], [eval*], [fcall*], [exec], ["*range*"], ["[sz]union*"],
      ["[sz]inter*"], ["[sz]diff*"], [hgetall], [hkeys], [hvals], [smembers], [lrem], ["[lx]trim"], [copy], [dump],
      [lcs], [bitop], [geo*], [publish], ["*.*"]]
sql: |
  WITH stall AS (
    SELECT s.*, MIN(s.age_seconds) OVER node AS newest, MAX(s.age_seconds) OVER node AS oldest
    FROM slow_entry AS s
    JOIN node AS n ON n.node = s.node
    WHERE s.age_seconds <= 3600 AND s.duration_us / 500 >= COALESCE(n.node_timeout_ms, 15000)
      AND EXISTS (SELECT 1 FROM costly AS c WHERE s.command GLOB c.pattern)
    WINDOW node AS (PARTITION BY s.node)
  )
  SELECT s.node AS node, s.command AS what, MAX(s.duration_us) / 1000 AS longest_ms,
    COALESCE(n.node_timeout_ms, 15000) AS node_timeout_ms, COUNT(*) AS times, s.age_seconds AS age_seconds,
    'server' AS layer,
    -- Lower the severity if there was no stall in the last ten minutes, or if all stalls came from killed scripts.
    IIF(SUM(s.age_seconds <= 600) = 0 OR SUM(s.command GLOB 'eval*' OR s.command GLOB 'fcall*') = COUNT(*)
      AND COUNT(*) <= (SELECT TOTAL(k.calls - k.failed) FROM command_stat AS k
        WHERE k.node = s.node AND k.command IN ('script|kill', 'function|kill')), 'warning', NULL) AS severity,
    s.command AS command, s.age_seconds + s.duration_us / 1000000 AS since_seconds, s.newest AS last_seconds,
    -- A stall that recurs is not over between two of its occurrences.
    s.newest > MAX(60, 5 * (s.oldest - s.newest) / COUNT(*)) AS is_over
  FROM stall AS s
  JOIN node AS n ON n.node = s.node
  -- Earlier stalls don't describe a recent one.
  WHERE s.age_seconds <= 600 OR s.newest > 600
  GROUP BY s.node
message: 'The "{what}" command blocked {node:node} for {longest_ms:number} ms ({age_seconds:duration} ago)'
impact: >-
  No clients were served while the node was blocked.{#cluster} A node that does not respond to the cluster bus for
  {node_timeout_ms:number} ms (cluster-node-timeout) can be failed over.{/cluster}
words:
  outcome:
    promoted: a replica was promoted
    replaced: Sentinel promoted another node
    failed: the node was marked as FAIL
    suspected: the node was flagged as PFAIL
explain: |
  One thread serves all clients and the cluster bus. While a command runs, the node can't even respond to pings, except
  during a script that has exceeded busy-reply-threshold. If the stall outlasts cluster-node-timeout, or a Sentinel's
  down-after-milliseconds, a replica can be promoted, and the old master's last writes are lost. Commands that can block
  a node for this long include KEYS, FLUSHALL without ASYNC, DEL of a huge key, SORT, SUNION, LRANGE 0 -1 of long lists,
  and long-running scripts. To check manually, look at SLOWLOG GET (the third field, in microseconds).
breaks: [speed, execution]
explains: [config/node-timeout-too-low]
may_cause: [bus, clients/slow-commands]
evidence:
  - source: "{node:node} SLOWLOG GET"
    text: "{what} took {longest_ms} ms, {age_seconds:duration} ago; {times:plural(such stall)} in the last hour"
falsepositives:
  - "The stall was more than an hour ago."
  - "Blocking commands (BLPOP, XREAD BLOCK), whose waiting time is not recorded in SLOWLOG."
  - "The command was delayed by something else, such as a stalled host."
references:
  - "redis/redis#2820"
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/optimization/latency/"
fix:
  - advice:
      - text: Look up the arguments and the client in the slow log.
        run: SLOWLOG GET 20
      - text: Use SCAN instead of KEYS in the application.
        if: what = keys
      - text: Use UNLINK instead of DEL for large keys.
        if: what = del
      - text: If the flush is intended, make the client add the ASYNC option.
        if: what = flushall flushdb
      - text: Read large hashes in batches with HSCAN, and large sets with SSCAN.
        if: what = hgetall hkeys hvals smembers
      - text: Request a smaller range or count in each call.
        if: what = lrange zrange zrevrange zrangebyscore xrange xrevrange scan hscan sscan zscan
      - text: Use fewer or smaller input keys, or compute the result less often and reuse it.
        if: what = sort sunion sinter sdiff zunion zinter zdiff sunionstore sinterstore sdiffstore zunionstore
          zinterstore zdiffstore
      - text: Split the work of the script into several short calls.
        if: what = eval evalsha eval_ro evalsha_ro fcall fcall_ro
      - text: Use BGSAVE instead of SAVE.
        if: what = save
cases:
  capture:
    basis: observation
    client_effect: requests_hang
    subjects: { node: node, client: about }
    parameters:
      milliseconds:
        default: 500
        unit: ms
        meaning: minimum duration of a command that can get the node flagged as failing
    sql: |
      WITH blocked AS (
        SELECT s.*, ROW_NUMBER() OVER (PARTITION BY s.node ORDER BY s.ms DESC, s.began_s) AS place
        FROM slow_request AS s
        WHERE s.ms >= :milliseconds AND s.cheap IS NOT 1
      ),
      suspicion AS (
        SELECT e.subject AS subject, e.kind AS kind, e.node AS node, e.frame AS frame, e.seconds AS seconds, 2 AS delay
        FROM traffic_event AS e WHERE e.kind IN ('pfail', 'fail')
        UNION ALL
        -- Detect a Sentinel failover: a Sentinel considered the master down, and later announced a different master.
        SELECT s.master, 'replaced', n.sentinel, n.first_frame, n.first_s, 30
        FROM traffic_sentinel AS s
        JOIN traffic_sentinel AS n ON n.sentinel = s.sentinel AND n.name = s.name AND n.master <> s.master
          AND n.config_epoch > s.config_epoch
        WHERE s.down_queries > 0
      )
      SELECT b.node AS node, b.client AS client, b.command AS command, CAST(b.ms AS INTEGER) AS ms, b.began_at AS at,
        b.request_frame AS request_frame, b.stream AS stream, COUNT(DISTINCT e.node) AS reporters,
        MIN(e.frame) AS frame,
        (SELECT COUNT(*) FROM blocked AS a WHERE a.node = b.node AND a.command = b.command) AS count,
        COALESCE((SELECT SUM(f.unanswered) FROM flow AS f WHERE f.server = b.node), 0) AS lost,
        CASE WHEN EXISTS (SELECT 1 FROM traffic_event AS p
            WHERE p.kind = 'promoted' AND p.subject = b.node AND p.seconds > b.began_s) THEN 'promoted'
          WHEN MAX(e.kind = 'replaced') THEN 'replaced'
          WHEN MAX(e.kind = 'fail') THEN 'failed'
          ELSE 'suspected' END AS outcome, b.reply_frame AS reply_frame
      FROM blocked AS b
      JOIN suspicion AS e ON e.subject = b.node
        -- Gossip and Sentinel elections take time, so a node can be reported as down after its slow command has ended.
        AND e.seconds > b.began_s AND e.seconds < b.ended_s + e.delay
      WHERE b.place = 1
      GROUP BY b.node
    message: "{command} from {client} took {ms} ms on {node:node} at {at:time}. Afterwards, {outcome}"
    impact: A blocked node responds to neither clients nor the cluster bus. Requests are delayed or get no reply.
    evidence:
      - source: "{client} to {node:node}"
        text: >-
          {command}: {ms} ms, frame {request_frame}, tcp.stream eq {stream}; {count:plural(time)} among the slowest
      - source: the other nodes
        text: "{reporters:plural(node)} flagged {node} as failing during the stall: first in frame {frame}"
    fix:
      - advice:
          - text: Look up the arguments and the client in the slow log.
            run: SLOWLOG GET 20
          - text: Use SCAN instead of KEYS in the application.
            if: command = KEYS
          - text: Use UNLINK instead of DEL for large keys.
            if: command = DEL
          - text: If the flush is intended, make the client add the ASYNC option.
            if: command = FLUSHALL FLUSHDB
          - text: Read large hashes in batches with HSCAN, and large sets with SSCAN.
            if: command = HGETALL HKEYS HVALS SMEMBERS
          - text: Request a smaller range or count in each call.
            if: command = LRANGE ZRANGE ZREVRANGE ZRANGEBYSCORE XRANGE XREVRANGE SCAN HSCAN SSCAN ZSCAN
          - text: Use fewer or smaller input keys, or compute the result less often and reuse it.
            if: command = SORT SUNION SINTER SDIFF ZUNION ZINTER ZDIFF SUNIONSTORE SINTERSTORE SDIFFSTORE ZUNIONSTORE
              ZINTERSTORE ZDIFFSTORE
          - text: Split the work of the script into several short calls.
            if: command = EVAL EVALSHA EVAL_RO EVALSHA_RO FCALL FCALL_RO
          - text: Use BGSAVE instead of SAVE.
            if: command = SAVE
    breaks: [speed, execution]
    explains: []
    may_cause: [responses, routing, clients/script-busy, traffic/dangerous-command, traffic/big-reply,
      traffic/old-master-address]
