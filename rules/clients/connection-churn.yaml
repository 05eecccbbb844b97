title: Clients open new connections at a high rate
severity: warning
basis: observation
key: [node]
subjects: [node]
confirm: 2s
sql: |
  SELECT r.node AS node, CAST(r.per_second AS INTEGER) AS per_second,
    IIF(r.trend = 'unmeasured', 'average', '') AS period
  FROM counter AS r
  LEFT JOIN counter AS c ON c.node = r.node AND c.name = 'total_commands_processed'
  -- rcdoctor itself opens a few connections, so fewer than 20 new connections do not indicate churn.
  WHERE r.name = 'total_connections_received' AND r.increase >= 20
    -- A moderate rate is reported only if each connection runs fewer than five commands.
    AND r.per_second > IIF(r.increase * 5 > c.increase, 30, 100)
    -- A replica with a broken link reconnects constantly, which looks like connection churn on its master.
    AND r.node NOT IN (SELECT l.master FROM replica_link AS l WHERE l.status = 'down')
message: "{node:node} accepts {per_second:plural(new connection)} per second{period}"
words:
  period: { average: " on average since startup" }
impact: >-
  Opening a connection costs more than running a command, and far more with TLS. Ports and file descriptors can run out.
explain: |
  Clients should reuse their connections. Opening a connection for each request (scripts, PHP without pconnect, cloud
  functions, a pool that is too small or closes too soon, health checks that are too frequent) makes the node spend its
  time accepting, authenticating and closing connections. Each closed connection ties up a client port for a minute.
  Above a few hundred connections per second, the client runs out of ports. To check manually, watch
  total_connections_received in INFO stats.
symptom_of: [sessions]
breaks: [balance]
evidence:
  - { node: node, info: total_connections_received }
falsepositives:
  - "A burst when an application starts. rcdoctor checks twice to rule this out."
  - "Health checks and this scan, which open only a few connections per second."
references:
  - "redis/redis#5699"
  - "https://redis.io/docs/latest/develop/reference/clients/"
fix:
  - advice:
      - text: >-
          Find the client hosts with the newest connections (the age field). Use a connection pool or persistent
          connections on those hosts.
        run: CLIENT LIST
cases:
  capture:
    basis: observation
    key: [client, node]
    subjects: { node: node, client: client }
    parameters:
      minimum: { default: 30, unit: connections, meaning: minimum number of short-lived connections }
    sql: |
      -- A client that closes its connection before the reply arrives has probably timed out.
      WITH abandoned AS (
        SELECT f.client_host AS client, f.server AS node, COUNT(*) AS count FROM flow AS f
        WHERE f.closed_by = 'client' AND f.commands BETWEEN 1 AND 2 AND f.seconds >= 0.03
          -- idle_seconds is NULL if the reply arrived after the connection was closed.
          AND (f.idle_seconds IS NULL OR f.unanswered > 0) AND f.said_quit IS NOT 1
        GROUP BY f.client_host, f.server
      )
      SELECT p.client AS client, p.node AS node, p.connections AS connections, p.short_lived AS short_lived,
        p.commands AS commands, CAST(p.connections / MAX(q.seconds, 1) AS INTEGER) AS per_second,
        a.count AS timeouts, IIF(a.count * 2 > p.short_lived, 'timeouts', 'capture') AS "case"
      FROM traffic_peer AS p
      JOIN capture_quality AS q
      LEFT JOIN abandoned AS a ON a.client = p.client AND a.node = p.node
      WHERE p.short_lived >= :minimum AND p.short_lived * 10 >= p.connections * 8
        AND p.connections >= MAX(q.seconds, 1) * 2
    message: >-
      {client} opens {per_second:plural(connection)} per second to {node:node}. The client closed
      {short_lived:plural(connection)} after at most two commands
    evidence:
      - { source: "{client} to {node:node}", text: "{connections:plural(connection)}, {commands:plural(command)}" }
    fix:
      - advice:
          - text: Use a connection pool or persistent connections (pconnect in PHP) in the application on {client}.
  timeouts:
    title: A client times out and reconnects repeatedly
    basis: inference
    rests_on: connections that the client closed while it waited
    message: "{client} closed {timeouts:plural(connection)} to {node:node} while waiting for a reply, probably after a
      timeout"
    impact: "The requests fail or are retried, and each new connection adds load."
    evidence:
      - { source: "{client} to {node:node}",
          text: "{timeouts} of {connections:plural(connection)} closed by the client before the reply" }
    fix:
      - advice:
          - text: Find out what delays the replies.
            rcdoctor: why slow {node}
          - text: Make the client wait before it reconnects.
    symptom_of: [timely_replies, speed, responses, connections, sessions]
