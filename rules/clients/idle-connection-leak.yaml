title: Most connections to a node have been idle for over an hour
severity: warning
basis: inference
rests_on: idle times, which a large connection pool has too
key: [node]
subjects: [node]
sql: |
  WITH idle AS (
    SELECT c.node AS node, SUM(c.idle_seconds >= 3600) AS idle, COUNT(*) AS clients, MAX(c.idle_seconds) AS longest
    FROM client AS c
    -- A client in a blocking command, such as BLPOP, is idle but in use.
    WHERE c.kind = 'normal' AND c.flags GLOB '*b*' IS NOT 1
    GROUP BY c.node
  )
  SELECT i.node AS node, i.idle AS idle, i.clients AS clients, i.longest AS longest_seconds,
    l.limit_clients AS limit_clients,
    (
      SELECT h.host FROM client AS h WHERE h.node = i.node AND h.kind = 'normal' AND h.idle_seconds >= 3600
        AND h.flags GLOB '*b*' IS NOT 1
      GROUP BY h.host ORDER BY COUNT(*) DESC, h.host LIMIT 1
    ) AS client_host, i.idle * 100 / l.limit_clients AS share_percent
  FROM idle AS i
  LEFT JOIN client_load AS l ON l.node = i.node
  WHERE (i.idle >= 200 OR i.idle * 4 > l.limit_clients) AND i.idle * 2 > i.clients
message: >-
  {idle:number} of {clients:number} connections to {node:node} have been idle for over an hour. The top source is
  {client_host}
impact: "Each idle connection uses memory and a file descriptor, and counts toward maxclients."
explain: |
  Connections accumulate if they are never closed. Typical causes are an application that opens a pool for each request,
  clients behind a firewall that drops idle flows silently, and application instances that were killed. The server
  closes idle connections only if timeout is set. tcp-keepalive (300 seconds) detects dead peers, but not leaked
  connections. To check manually, read the idle field in CLIENT LIST.
may_cause: [clients/maxclients-reached]
evidence:
  - source: "{node:node} CLIENT LIST"
    text: "{idle} of {clients} idle for an hour or more, the longest for {longest_seconds:duration}"
  - { node: node, config: timeout }
  - { node: node, info: maxclients }
falsepositives:
  - "Warm connection pools, if they have fewer than 200 connections and use less than a quarter of maxclients, or if
    most connections are in use."
  - "Subscribers, blocked clients and replicas are normally idle and are not counted."
references:
  - "https://redis.io/docs/latest/develop/reference/clients/"
fix:
  - advice:
      - text: Check the application on {client_host} for a connection leak or an oversized pool.
      - text: If all clients reconnect automatically, make the server close connections that have been idle for an hour.
        set: timeout 3600
        optional: true
