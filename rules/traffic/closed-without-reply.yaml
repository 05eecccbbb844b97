title: Connections end before their requests get a reply
severity: error
basis: observation
client_effect: requests_fail
symptom: true
key: [client, node]
subjects: { node: node, client: about }
optional: [traffic_action, traffic_login]
sql: |
  WITH lost AS (
    SELECT f.*, a.command AS admin_command, a.client AS admin, MAX(a.at) AS admin_at,
      -- If the server had closed the connection before the request was sent, a RST is only the result of that.
      f.was_reset = 1 AND f.waited_s > 0 AS is_reset,
      f.reset_ttl NOT IN (SELECT o.server_ttl FROM flow AS o
        WHERE o.server = f.server AND o.client_host = f.client_host AND o.server_ttl IS NOT NULL)
        AND f.server IN (SELECT o.server FROM flow AS o WHERE o.server_ttl IS NOT NULL) AS is_foreign
    FROM flow AS f
    LEFT JOIN traffic_action AS a ON a.node = f.server AND a.refusal IS NULL AND a.command <> 'CONFIG SET'
      AND (JULIANDAY(f.last_at) - JULIANDAY(a.at)) * 86400 BETWEEN 0 AND 0.5
    WHERE f.kind IN ('resp', 'tls') AND f.closed_by = 'server' AND f.unanswered > 0
      -- Other rules report a connection that ends with an error or an alert, or whose client does not read.
      AND f.last_refused IS NULL AND f.tls_alert IS NULL AND f.answered_tls IS NOT 1
      AND COALESCE(f.client_zero_windows, 0) = 0
      AND f.server NOT IN (SELECT l.node FROM traffic_login AS l WHERE l.outcome IN ('too_many_clients', 'protected'))
    GROUP BY f.rowid
  ),
  grouped AS (
    SELECT l.client_host AS client, l.server AS node, COUNT(*) AS connections, SUM(l.unanswered) AS requests,
      MIN(COALESCE(l.unanswered_frame, l.last_frame)) AS frame, MAX(l.admin_command) AS admin_command,
      MAX(l.admin) AS admin, MAX(l.reset_ttl) AS reset_ttl, CAST(MIN(l.idle_before_s) AS INTEGER) AS idle_seconds,
      IIF(MIN(l.is_reset), 'reset', 'closed') AS how, MIN(l.unanswered_may_block) AS may_block,
      CASE WHEN MIN(l.admin IS NOT NULL) THEN 'command'
        WHEN MIN(l.is_reset AND l.is_foreign) THEN IIF(MIN(l.idle_before_s) >= 1, 'idle_reset', 'path_reset')
        WHEN MIN(l.client_bytes / MAX(l.commands, 1)) >= 1000000 AND MIN(l.kind = 'resp') THEN 'big_request'
        WHEN MAX(l.waited_s) = 0 AND MIN(l.idle_before_s) >= 1 THEN 'idle_closed' END AS why
    FROM lost AS l GROUP BY l.client_host, l.server
  )
  SELECT g.client AS client, g.node AS node, g.connections AS connections, g.requests AS requests, g.frame AS frame,
    g.how AS how, g.why AS why, g.admin_command AS admin_command, g.admin AS admin, g.reset_ttl AS reset_ttl,
    g.idle_seconds AS idle_seconds, IIF(g.idle_seconds >= 1, 'idle', 'busy') AS activity,
    IIF(g.why IS NULL, NULL, 'explained') AS "case",
    -- Even a planned restart ends the blocking commands of idle workers.
    IIF(g.connections < 3 OR g.why = 'command' OR g.why IS NULL AND g.may_block, 'warning', NULL) AS severity
  FROM grouped AS g
message: &message >-
  {requests:plural(request)} from {client} to {node:node} got no reply. {how}{activity}
impact: "The requests fail, and the client can't know whether the server executed them."
words:
  how:
    reset: "The server or a device on the path reset {connections:plural(connection)}"
    closed: "The server or a proxy closed {connections:plural(connection)}"
  activity: { idle: " after at least {idle_seconds:duration} of idle time", busy: "" }
  why:
    command: "{admin} had just sent {admin_command}"
    idle_reset: "a firewall, NAT or load balancer probably drops idle connections, because the RST has another TTL
      ({reset_ttl}) than the server's packets"
    path_reset: "a firewall or proxy probably sent the RST, which has another TTL ({reset_ttl}) than the server's
      packets"
    big_request: "the requests are probably larger than client-query-buffer-limit"
    idle_closed: "the client reuses connections that were already closed, probably because of the timeout setting"
explain: |
  A server sends no error when it exits, when a client exceeds one of its buffer limits, or when a client is killed. A
  firewall or NAT that has forgotten a connection responds to the next request with a RST in the server's name. A
  capture on the client's host can tell these apart only if the TTL of the RST differs.
symptom_of: [responses]
breaks: [sessions]
may_cause: [traffic/big-request, traffic/big-reply]
evidence:
  - { source: "{client} to {node:node}", text: "first request without a reply: frame {frame}" }
falsepositives:
  - "A planned restart, or a proxy that limits the duration of connections."
references:
  - "https://redis.io/docs/latest/develop/reference/clients/"
fix:
  - advice:
      - text: Check client-query-buffer-limit. Make the application send smaller requests, or raise the limit.
        if: why = big_request
        run: CONFIG GET client-query-buffer-limit
      - text: Check the server's timeout, and make the client's pool close idle connections sooner than that.
        if: why = idle_closed
        run: CONFIG GET timeout
      - text: Set tcp-keepalive well below the idle timeout of the firewall or NAT, which is at most
          {idle_seconds:duration}. The setting affects only new connections.
        if: why = idle_reset
        run: CONFIG GET tcp-keepalive
      - text: Check the logs of the firewalls and proxies between {client} and the server.
        if: why = path_reset
      - text: If the command was not planned, find out which program on {admin} sent it.
        if: why = command
      - text: Search the log for an exceeded buffer limit or a restart. If nothing is logged, check the firewalls and
          proxies on the path, and their idle timeouts.
        if: not why
        grep_log: buffer|Evicting client|Ready to accept
cases:
  explained:
    symptom: false
    message: *message
    cause: "{why}"
