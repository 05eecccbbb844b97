title: Clients are disconnected for reading too slowly
severity: error
applies: ">=3.0"
key: [node]
subjects: [node]
sql: |
  WITH logged AS (
    SELECT e.node AS node, COALESCE(e.recent_count, e.count) AS times, e.text AS text, e.text LIKE '%flags=P%' AS pubsub
    FROM node AS n LEFT JOIN log_event AS e ON e.node = n.node
    WHERE e.kind = 'client-buffer-overflow' AND e.age_seconds < 600 AND e.since_start IS NOT 0
  ),
  cut AS (
    SELECT e.node AS node, e.times AS times, e.text AS text, e.pubsub AS pubsub FROM logged AS e
    UNION ALL
    -- Without the log there is a counter. It includes replicas, each of which then syncs again.
    SELECT a.node, IIF(n.uptime_seconds < 600, a.output_limit_disconnections, CAST(r.difference AS INTEGER)), NULL, COALESCE(l.hard_bytes, 0) = 0
    FROM node AS n
    LEFT JOIN activity AS a ON a.node = n.node
    LEFT JOIN replication AS p ON p.node = n.node
    LEFT JOIN output_limit AS l ON l.node = n.node AND l.kind = 'normal'
    LEFT JOIN rate AS r ON r.node = n.node AND r.name = 'client_output_buffer_limit_disconnections'
    WHERE a.output_limit_disconnections > 1 + MAX(0, a.full_syncs + a.partial_syncs - p.replicas)
      AND (n.uptime_seconds < 600 OR r.difference > 0) AND n.node NOT IN (SELECT e.node FROM logged AS e)
  )
  SELECT e.node AS node, e.times AS times, e.text AS text, IIF(e.pubsub, 'subscribers', 'clients') AS who,
    CASE WHEN e.pubsub THEN e.node END AS pubsub_on, CASE WHEN NOT e.pubsub THEN e.node END AS normal_on,
    CASE WHEN l.hard_bytes > 0 THEN 'it sets a limit for normal clients, and their replies exceed it' ELSE 'they read too slowly' END AS why,
    CASE WHEN l.hard_bytes > 0 THEN e.node END AS limited_on
  FROM cut AS e
  -- There is none by default.
  LEFT JOIN output_limit AS l ON l.node = e.node AND l.kind = 'normal' AND NOT e.pubsub
message: "{node:node} has disconnected {who} {times:plural(time)} within ten minutes: {why} (client-output-buffer-limit)"
impact: "subscribers lose unread messages, and other clients lose replies"
explain: |
  What a client has not fetched yet waits in the server's memory. If that is more than client-output-buffer-limit allows, the server closes
  the connection: for subscribers above 32 MB at once, or above 8 MB for 60 seconds.
  By hand: "overcoming of output buffer limits" in the log; client_output_buffer_limit_disconnections in INFO stats (7.0+).
explains: []
evidence:
  - { source: "{node:node} log", text: "{text}" }
  - { node: node, info: client_output_buffer_limit_disconnections }
  - { node: node, config: client-output-buffer-limit }
falsepositives:
  - "One program that was stopped in a debugger."
references:
  - "https://redis.io/docs/latest/develop/reference/clients/"
fix:
  - advice: |
      Make the clients read faster: no slow work between messages, fewer or smaller messages, or streams instead of PUBLISH. For short bursts raise the limit for subscribers:
        redis-cli -u redis://{pubsub_on} CONFIG SET client-output-buffer-limit "pubsub 256mb 64mb 60"
      Normal clients wait for each reply, so they have no limit by default:
        redis-cli -u redis://{limited_on} CONFIG SET client-output-buffer-limit "normal 0 0 0"
      Identify the client, and ask for less at once (SCAN, LRANGE in chunks):
        redis-cli -u redis://{normal_on} CLIENT LIST TYPE normal
tests:
  - name: a subscriber that does much between two messages
    given:
      node: [{ node: "h:1", state: answered }]
      log_event: [{ node: "h:1", file: /l, kind: client-buffer-overflow, count: 90, recent_count: 12, age_seconds: 4, text: "Client id=6 flags=P omem=1053552" }]
    expect: [{ node: "h:1", times: 12, who: subscribers, pubsub_on: "h:1", normal_on: null }]
  - name: a limit that is lower than what clients ask for
    given:
      node: [{ node: "h:1", state: answered }]
      log_event: [{ node: "h:1", file: /l, kind: client-buffer-overflow, count: 90, recent_count: 12, age_seconds: 4, text: "Client id=6 age=0 flags=N omem=1053552" }]
      output_limit: [{ node: "h:1", kind: normal, hard_bytes: 1048576 }, { node: "h:1", kind: pubsub, hard_bytes: 33554432 }]
    expect: [{ node: "h:1", who: clients, limited_on: "h:1", why: "it sets a limit for normal clients, and their replies exceed it" }]
  - name: yesterday
    given:
      node: [{ node: "h:1", state: answered }]
      log_event: [{ node: "h:1", file: /l, kind: client-buffer-overflow, count: 1, age_seconds: 90000, text: "Client id=6 flags=P omem=1053552" }]
    expect: []
  - name: no log, but the counter
    given:
      node: [{ node: "h:1", uptime_seconds: 60 }]
      activity: [{ node: "h:1", output_limit_disconnections: 5, full_syncs: 1, partial_syncs: 0 }]
      replication: [{ node: "h:1", replicas: 1 }]
    expect: [{ who: subscribers, times: 5 }]
  - name: those were replicas
    given:
      node: [{ node: "h:1", uptime_seconds: 60 }]
      activity: [{ node: "h:1", output_limit_disconnections: 5, full_syncs: 6, partial_syncs: 0 }]
      replication: [{ node: "h:1", replicas: 1 }]
    expect: []
  - name: more replicas than syncs, as after CONFIG RESETSTAT
    given:
      node: [{ node: "h:1", uptime_seconds: 60 }]
      activity: [{ node: "h:1", output_limit_disconnections: 0, full_syncs: 0, partial_syncs: 0 }]
      replication: [{ node: "h:1", replicas: 2 }]
    expect: []
