title: Client connections are closed without a reply
severity: error
client_effect: requests_fail
key: [client, node]
subjects: { node: node, client: about }
sql: |
  SELECT f.client_host AS client, f.server AS node, COUNT(*) AS connections, MIN(f.last_frame) AS frame,
    CASE WHEN MIN(f.client_bytes / MAX(f.commands, 1)) >= 1000000 THEN 'big_request'
      -- If the server closed the connection before the request was sent, the cause is probably its idle timeout.
      WHEN COUNT(f.idle_seconds) = 0 AND MIN(f.seconds) >= 1 THEN 'idle_closed'
      WHEN MIN(f.was_reset) = 1 AND MIN(f.seconds - f.commands) >= 1 THEN 'idle_reset'
      WHEN MIN(f.was_reset) = 1 THEN 'reset'
      ELSE 'big_reply' END AS why
  FROM flow AS f
  WHERE f.kind = 'resp' AND f.closed_by = 'server' AND f.errors = 0
    AND (f.unanswered > 0 OR f.commands = 0 AND f.client_bytes >= 1000000)
    -- Skip clients whose TCP receive window was full, because the rule slow-reader reports these clients.
    AND COALESCE(f.client_zero_windows, 0) = 0
    AND f.server IN (SELECT o.server FROM flow AS o WHERE o.replies > 0)
    -- Outages and admin commands such as CLIENT KILL also close connections. Other rules report those causes.
    AND f.server NOT IN (SELECT o.node FROM traffic_outage AS o UNION SELECT a.node FROM traffic_action AS a
      WHERE a.command <> 'CONFIG SET')
    AND f.server NOT IN (SELECT l.node FROM traffic_login AS l WHERE l.outcome IN ('too_many_clients', 'protected'))
  GROUP BY f.client_host, f.server
  -- A restart also closes connections, but all at once. The server did not simply restart if the connections were
  -- closed at different times, or if another connection kept working.
  HAVING COUNT(*) >= 3 AND (MAX(f.first_frame) > MIN(f.last_frame) OR EXISTS (
    SELECT 1 FROM flow AS o WHERE o.server = f.server AND o.closed_by IS NULL AND o.unanswered = 0 AND o.replies > 0
      AND f.last_frame BETWEEN o.first_frame AND o.last_frame))
message: "{connections:plural(connection)} from {client} to {node:node} were closed without a reply"
cause: "{why}"
impact: "The requests fail, and the client sees only a closed connection."
words:
  why:
    big_request: "the requests are probably larger than client-query-buffer-limit"
    idle_closed: "the client probably reuses idle connections that the node has already closed (timeout setting)"
    idle_reset: "a firewall, NAT or load balancer probably dropped the idle connections and reset them on the next
      request"
    reset: "a firewall, a proxy or a client memory limit may have reset the connections"
    big_reply: "the replies probably exceed client-output-buffer-limit or maxmemory-clients"
explain: |
  A server sends no error when a client exceeds one of its buffer limits: it logs the reason and closes the connection.
  A client that retries the same request is disconnected again.
breaks: [sessions]
explains: [traffic/big-request, traffic/big-reply]
evidence:
  - { source: "{node:node} to {client}", text: "closed with a request pending: first in frame {frame}" }
falsepositives:
  - "A proxy limits the duration of connections."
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
      - text: Send keepalives more often, so that the firewall or NAT does not drop idle connections. The setting
          affects only new connections.
        if: why = idle_reset
        set: tcp-keepalive 60
      - text: "Search the log for an exceeded buffer limit. Raise that limit, or make the client fetch less at once.
          If nothing is logged, check the firewalls and proxies on the path."
        if: why = reset big_reply
        grep_log: output buffer limits|Evicting client
