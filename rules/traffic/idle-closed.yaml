title: A node closes idle connections
severity: notice
basis: observation
key: [server]
subjects: { server: node }
sql: |
  SELECT f.server AS server, COUNT(*) AS count, CAST(MIN(f.idle_seconds) AS INTEGER) AS seconds,
    MIN(f.last_frame) AS frame, COUNT(DISTINCT f.client_host) AS clients
  FROM flow AS f
  WHERE f.kind = 'resp' AND f.closed_by = 'server' AND f.was_reset = 0 AND f.said_quit = 0 AND f.idle_seconds >= 1.0
    AND f.errors < f.commands AND f.client_zero_windows = 0
    -- Skip servers that went down during the capture, because a server closes all connections on exit.
    AND NOT EXISTS (SELECT 1 FROM traffic_outage AS o WHERE o.node = f.server)
    AND f.server NOT IN (SELECT a.node FROM traffic_action AS a WHERE a.command IN ('CLIENT KILL', 'SHUTDOWN'))
  GROUP BY f.server
  HAVING COUNT(*) >= 2 AND MAX(f.idle_seconds) - MIN(f.idle_seconds) <= 2.0
message: "{server:node} closed {count:plural(connection)} after {seconds:duration} of inactivity"
impact: "A client gets an error when it reuses a closed connection. This can happen repeatedly with connection pools."
explain: |
  The server closed several connections after the same idle time. The cause is the timeout setting, or a firewall or
  load balancer that closes idle connections on the server's behalf. Clients that check a connection before they use it
  are unaffected.
evidence:
  - { source: "{server:node}",
      text: "FIN after {seconds:duration} without a request, {clients:plural(host)}: frame {frame}" }
falsepositives:
  - "The client sent QUIT."
  - "A restart of the node closes all connections at once, regardless of their idle time."
references:
  - "https://redis.io/docs/latest/develop/reference/clients/"
fix:
  - advice:
      - text: Make the clients' pools close idle connections in less than {seconds:duration}.
      - text: >-
          Alternatively, set the server's timeout to 0 to disable it. If the timeout is already 0, a proxy is closing
          the connections.
        on: server
        run: CONFIG GET timeout
