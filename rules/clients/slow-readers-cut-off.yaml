title: Clients are disconnected for reading too slowly
severity: error
basis: observation
client_effect: disconnected
blocks: [promotion]
key: [node]
subjects: [node]
optional: [log_event]
confirm: 2s
sql: |
  WITH logged AS (
    SELECT e.node AS node, COALESCE(e.recent_count, e.count) AS times, e.text AS text, e.text LIKE '%flags=P%' AS pubsub
    FROM node AS n JOIN log_event AS e ON e.node = n.node
    WHERE e.kind = 'client-buffer-overflow' AND e.age_seconds < 600 AND e.since_start IS NOT 0
  ),
  cut AS (
    SELECT e.node AS node, e.times AS times, e.text AS text, e.pubsub AS pubsub, q.node IS NULL AS continues
    FROM logged AS e
    LEFT JOIN past_failure AS q ON (q.node, q.name) = (e.node, 'client-buffer-overflow')
    UNION ALL
    -- If the log shows no disconnections, use the disconnection counter in INFO instead.
    SELECT c.node, c.recent, NULL, COALESCE(l.hard_bytes, 0) = 0, c.trend = 'growing'
    FROM counter AS c
    LEFT JOIN counter AS s ON s.node = c.node AND s.name = 'syncs'
    LEFT JOIN replication AS p ON p.node = c.node
    LEFT JOIN output_limit AS l ON l.node = c.node AND l.kind = 'normal'
    WHERE c.name = 'client_output_buffer_limit_disconnections' AND c.trend <> 'past'
      -- The disconnection counter includes replicas, so allow one disconnection for each time that a replica resynced.
      AND c.total > 1 + MAX(0, COALESCE(s.total - p.replicas, 0))
      AND c.node NOT IN (SELECT e.node FROM logged AS e)
  )
  SELECT e.node AS node, e.times AS times, e.text AS text, IIF(e.continues, NULL, 'warning') AS severity,
    IIF(e.pubsub, 'subscribers', NULL) AS "case",
    (SELECT o.hard_bytes >= 268435456 FROM output_limit AS o
      WHERE (o.node, o.kind) = (e.node, 'pubsub')) AS pubsub_raised
  FROM cut AS e
message: "{node:node} has disconnected clients {times:plural(time)} in a 10-minute period"
cause: "their unread replies or messages exceeded client-output-buffer-limit"
impact: "The disconnected clients lose their pending replies."
words:
  who: { replica: replica, client: client }
explain: |
  The server buffers replies until the client reads them. If the buffer exceeds client-output-buffer-limit, the server
  closes the connection. The limit for subscribers is 32 MB, or 8 MB sustained for 60 seconds. The limit for replicas is
  256 MB, or 64 MB sustained for 60 seconds. To check manually, look for "overcoming of output buffer limits" in the
  log, or read client_output_buffer_limit_disconnections in INFO stats (7.0+).
breaks: [sessions]
may_cause: [replication/full-sync-loop]
evidence:
  - { source: "{node:node} log", text: "{text}" }
  - { node: node, info: client_output_buffer_limit_disconnections }
  - { node: node, config: client-output-buffer-limit }
falsepositives:
  - "A client that was stopped in a debugger."
  - "A client that sends QUIT, or disconnects."
references:
  - "https://redis.io/docs/latest/develop/reference/clients/"
fix:
  - advice:
      - text: Find the client in the log, and make it read faster or fetch less at once.
        grep_log: output buffer limits
      - text: If the client needs that much data at once, raise the limit of its class (normal or pubsub).
        run: CONFIG GET client-output-buffer-limit
cases:
  subscribers:
    message: "{node:node} has disconnected subscribers {times:plural(time)} in a 10-minute period"
    cause: "the subscribers read too slowly and exceeded client-output-buffer-limit"
    impact: "The disconnected subscribers lose their unread messages."
    fix:
      - advice:
          - text: Move slow processing out of the subscribers' read loop, or use streams instead of pub/sub.
          - text: To absorb short bursts, raise the limit for subscribers.
            if: not pubsub_raised
            set: client-output-buffer-limit "pubsub 256mb 64mb 60"
  capture:
    basis: observation
    key: [client, server]
    subjects: { server: node, client: about }
    optional: [traffic_action]
    sql: |
      SELECT f.client_host AS client, f.server AS server, COUNT(*) AS count, SUM(f.server_bytes) AS bytes,
        MIN(f.last_frame) AS frame, MIN(f.stream) AS stream,
        MAX(CASE WHEN f.kind = 'replication' THEN 'replica' ELSE 'client' END) AS who
      FROM flow AS f
      WHERE f.client_zero_windows > 0 AND f.closed_by = 'server' AND f.kind IN ('resp', 'replication')
        -- A client that received every reply had caught up, so its connection was closed for another reason.
        AND f.said_quit = 0 AND NOT COALESCE(f.kind = 'resp' AND f.replies > 0 AND f.unanswered + f.unasked = 0, 0)
        AND f.server NOT IN (SELECT a.node FROM traffic_action AS a WHERE a.command = 'CLIENT KILL')
      GROUP BY f.client_host, f.server
    message: "{server:node} disconnected {who} {client} {count:plural(time)} after the {who} had fallen behind"
    impact: >-
      A disconnected subscriber loses messages. A disconnected replica restarts its sync, possibly in an endless loop.
    evidence:
      - source: "{server:node} to {client}"
        text: "closed by the server after a zero window: frame {frame}, tcp.stream eq {stream}"
    fix:
      - advice:
          - text: Make the application on {client} read faster or fetch less at once.
            if: who = client
          - text: >-
              Check the disk and CPU load of the replica. Then raise the master's output buffer limit for replicas, if
              it is lower than the value in this command.
            if: who = replica
            on: server
            set: client-output-buffer-limit "replica 1gb 512mb 300"
  reported:
    basis: observation
    sql: |
      SELECT r.node AS node, r.count AS count, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'client-buffer-overflow'
    message: "{node:node} disconnected a client {count:plural(time)} for exceeding client-output-buffer-limit"
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: "Find the client in the addr field of the log line, and make it read faster or fetch less at once.
              If that is not possible, raise client-output-buffer-limit for that client class."
