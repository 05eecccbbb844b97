title: "A node stalled and delayed its clients"
severity: error
client_effect: requests_hang
key: [node]
subjects: [node]
parameters:
  milliseconds: { default: 500, unit: "ms", meaning: "shortest pause that is reported" }
sql: |
  SELECT s.node AS node, CAST(MAX(s.ms) AS INTEGER) AS ms, COUNT(DISTINCT s.stream) AS connections,
    MIN(s.request_frame) AS request_frame,
    MIN(s.reply_frame) AS reply_frame, GROUP_CONCAT(DISTINCT s.command) AS commands, MIN(s.began_at) AS at,
    IIF(MAX(s.unanswered), 'unanswered', 'answered') AS outcome
  FROM slow_request AS s
  -- A late PONG on the cluster bus confirms a stall even if only one client connection was delayed.
  LEFT JOIN bus_lag AS b ON b.node = s.node AND b.max_ms >= 1000 AND ABS(b.ended_s - s.ended_s) < 0.2
  -- A long stall can take the cluster down, so a CLUSTERDOWN error during a slow request is evidence of a stall.
  LEFT JOIN traffic_error AS d ON d.code = 'CLUSTERDOWN' AND d.first_frame BETWEEN s.request_frame AND s.reply_frame
    AND s.command IN ('GET', 'SET', 'PING', '(unknown)')
  JOIN slow_request AS o ON o.node = s.node AND (o.stream <> s.stream OR b.node IS NOT NULL OR d.node IS NOT NULL)
    AND (
      o.ended_s - s.ended_s < 0.05 AND s.ended_s - o.ended_s < 0.05
      -- A client may give up before a stall ends. An unanswered request therefore belongs to the same stall as any slow
      -- request that overlaps it in time.
      OR s.unanswered + o.unanswered > 0 AND o.began_s < s.ended_s AND s.began_s < o.ended_s
    )
  WHERE s.ms >= :milliseconds AND o.ms >= :milliseconds
    -- A slow PSYNC or SYNC is normal, because these commands wait for a background save.
    -- A slow PUBLISH may affect no application, because Sentinels also send that command.
    AND s.command NOT IN ('PSYNC', 'SYNC', 'PUBLISH') AND o.command NOT IN ('PSYNC', 'SYNC')
    -- An unidentified command may block by design, like BLPOP. Ignore its delay unless the cluster also went down.
    AND (s.command <> '(unknown)' AND o.command <> '(unknown)' OR d.node IS NOT NULL)
    -- Skip requests that got no TCP acknowledgment, because these requests never reached the server.
    AND s.stream NOT IN (SELECT f.stream FROM flow AS f WHERE f.client_unheard_s >= 1 AND f.server_zero_windows = 0)
  GROUP BY s.node, CAST(CASE s.unanswered WHEN 1 THEN s.began_s ELSE s.ended_s END AS INTEGER)
  HAVING COUNT(DISTINCT s.stream) >= 3 OR COUNT(DISTINCT s.stream) = 2 AND MIN(s.ms) >= 1000
    OR COUNT(b.node) + COUNT(d.node) > 0
message: "{node:node} stalled for {ms} ms at {at:time}, delaying {connections:plural(connection)}. {outcome}"
impact: "Requests hang during a stall. If a stall exceeds the node timeout, other nodes mark the node as failed."
words:
  outcome: { answered: All replies then arrived at once, unanswered: "Some requests have no reply in the capture" }
explain: |
  Several connections waited for different requests and got their replies at almost the same time. This means that the
  node stalled, not that these commands were slow. Possible causes are a slow command from one client (reported as the
  cause if it is in the capture), CLIENT PAUSE, fork with transparent huge pages, swap, a full disk with appendfsync
  always, or a paused VM.
symptom_of: [speed]
breaks: [replication, bus, timely_replies]
evidence:
  - { source: "{node:node}",
      text: "{commands}: {connections:plural(connection)} waited up to {ms} ms, starting in frame {request_frame}" }
falsepositives:
  - "A single slow command that delays only its own connection."
  - "The capture was paused. In that case, it shows no traffic for any node in either direction."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/optimization/latency/"
fix:
  - advice:
      - text: >-
          Look for a slow command or a latency event at the time of the stall. If you find none, check the host's CPU
          load and swap.
        run: SLOWLOG GET 10
      - run: LATENCY LATEST
      - text: Check latest_fork_usec for a slow fork.
        run: INFO stats
cases:
  one_client:
    title: A node stalled and delayed a normally fast command
    severity: warning
    client_effect: slow
    sql: |
      SELECT s.node AS node, CAST(MAX(s.ms) AS INTEGER) AS ms, s.command AS command, s.began_at AS at,
        s.request_frame AS request_frame, s.reply_frame AS reply_frame, s.reply_bytes AS bytes
      FROM slow_request AS s
      WHERE s.cheap = 1 AND s.unanswered = 0 AND s.ms >= :milliseconds * 2
        AND s.command NOT IN ('PSYNC', 'SYNC', 'REPLCONF', '(unknown)')
        -- A slow handshake, lost packets or a full receive window can delay a reply although the node has not stalled.
        AND NOT EXISTS (SELECT 1 FROM flow AS f WHERE f.stream = s.stream
          AND (f.handshake_ms * 2 > s.ms OR f.retransmissions + f.client_zero_windows > 0 OR f.holes > 0))
        -- A fast command also gets a late reply if it waits behind an expensive command. That is not a stall.
        AND NOT EXISTS (SELECT 1 FROM slow_request AS o
          WHERE o.node = s.node AND o.cheap = 0 AND ABS(o.ended_s - s.ended_s) < 0.2)
      GROUP BY s.node
    message: "{node:node} stalled for {ms} ms at {at:time}, delaying a normally fast command ({command})"
    evidence:
      - { source: "{node:node}",
          text: "{command}: {ms} ms for a reply of {bytes:plural(byte)}, frames {request_frame} and {reply_frame}" }
