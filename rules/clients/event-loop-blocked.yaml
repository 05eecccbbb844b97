title: A node was blocked long enough to risk a failover
severity: error
replaces: [traffic/blocked-by-command]
key: [node]
subjects: [node]
sql: |
  WITH stop AS (
    SELECT s.node AS node, 'command' AS kind, s.command AS what, s.duration_us / 1000 AS ms,
      s.age_seconds AS age_seconds
    FROM slow_entry AS s
    -- Skip MIGRATE and RESTORE, because a separate rule reports the migration of big keys.
    WHERE s.command NOT IN ('migrate', 'restore', 'restore-asking')
    UNION ALL
    SELECT l.node, 'event', l.event, l.last_ms, l.age_seconds FROM latency_event AS l
    WHERE l.event NOT IN ('command', 'fast-command')
  )
  SELECT s.node AS node, s.kind AS kind, s.what AS what, MAX(s.ms) AS longest_ms, n.node_timeout_ms AS node_timeout_ms,
    COUNT(*) AS times, s.age_seconds AS age_seconds, 'server' AS layer,
    MAX(15000, (MAX(s.ms) / 1000 + 1) * 3000) AS wanted_timeout_ms,
    -- A killed script remains in the slow log, but no longer blocks the node.
    -- If all stalls came from killed scripts, lower the severity to a warning.
    IIF(SUM(s.what GLOB 'eval*' OR s.what GLOB 'fcall*') = COUNT(*) AND COUNT(*) <= (
      SELECT TOTAL(k.calls - k.failed) FROM command_stat AS k
      WHERE k.node = s.node AND k.command IN ('script|kill', 'function|kill')
    ), 'warning', NULL) AS severity
  FROM stop AS s
  JOIN node AS n ON n.node = s.node
  WHERE s.age_seconds <= 3600 AND s.ms * 2 >= n.node_timeout_ms
  GROUP BY s.node
message: >-
  The "{what}" {kind} blocked {node:node} for {longest_ms:number} ms ({age_seconds:duration} ago). The node timeout is
  {node_timeout_ms:number} ms
impact: >-
  No clients were served while the node was blocked.{#cluster} With a cluster-node-timeout of {node_timeout_ms:number}
  ms, such a stall can trigger a failover.{/cluster}
words:
  kind: { command: command, event: event }
  outcome:
    promoted: a replica was promoted
    replaced: Sentinel promoted another node
    failed: the node was marked as FAIL
    suspected: the node was flagged as PFAIL
explain: |
  One thread serves all clients and the cluster bus. While a command runs, the node can't even respond to pings. A node
  that does not respond for cluster-node-timeout is marked as FAIL by a majority, and its replica is promoted. When the
  command finishes, the node rejoins as a replica, and its last writes are lost. Commands that can block a node for this
  long include KEYS, FLUSHALL without ASYNC, DEL of a huge key, SORT, SUNION, LRANGE 0 -1 of long lists, and
  long-running scripts. The new master gets the same command from the same client, and fails the same way. To check
  manually, look at SLOWLOG GET (the third field, in microseconds), LATENCY LATEST, and "fail" in the logs of the other
  nodes at that time.
breaks: [speed, bus]
explains: [config/node-timeout-too-low]
evidence:
  - source: "{node:node} SLOWLOG GET, LATENCY LATEST"
    text: "{what} took {longest_ms} ms, {age_seconds:duration} ago; {times:plural(such stall)} in the last hour"
  - { node: node, config: cluster-node-timeout }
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
        if: kind = command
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
      - text: Read the server's analysis of the latency event.
        if: kind = event
        run: LATENCY DOCTOR
      - text: If such stalls can't be avoided, raise the node timeout on all nodes. Failovers will then take longer to
          start.
        if: kind = event
        on: all.servers
        set: cluster-node-timeout {wanted_timeout_ms}
cases:
  capture:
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
          ELSE 'suspected' END AS outcome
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
    breaks: [speed, responses, routing]
    explains: [clients/script-busy, traffic/dangerous-command, traffic/big-reply, traffic/old-master-address]
