title: Connection attempts get no response
severity: error
basis: observation
client_effect: connections_fail
key: [server]
subjects: { server: node, client: about }
optional: [slow_request]
parameters:
  minimum: { default: 20, unit: connections, meaning: minimum number of connections that open late }
sql: |
  WITH attempt AS (
    SELECT c.server AS server, c.client AS client, c.count AS count, c.first_frame AS first_frame,
      c.last_frame AS last_frame, c.stream AS stream, 0 AS late, c.is_over AS is_over
    FROM connect_failure AS c
    -- A single unanswered SYN proves nothing, because the capture may have ended before the reply arrived.
    WHERE c.outcome = 'unanswered' AND c.bus = 0 AND c.syns >= 2
      -- If only one direction was captured, every connection attempt looks unanswered.
      AND EXISTS (SELECT 1 FROM flow AS f
        WHERE f.client_host = c.client AND (f.handshake = 'answered' OR f.server_bytes > 0) AND f.one_sided = 0)
    UNION ALL
    SELECT f.server, MIN(f.client_host), COUNT(*), MIN(f.first_frame), MAX(f.first_frame), MIN(f.stream), 1, 0
    FROM flow AS f WHERE f.handshake_ms > 900 GROUP BY f.server
    -- Packet loss also delays new connections, so skip servers whose busy connections had retransmissions.
    HAVING COUNT(*) >= :minimum
      AND (SELECT SUM(o.retransmissions) FROM flow AS o WHERE o.server = f.server AND o.replies >= 20) = 0
  )
  SELECT a.server AS server, MIN(a.client) AS client, SUM(a.count) AS count, MIN(a.first_frame) AS first_frame,
    MIN(a.stream) AS stream,
    -- If the host acknowledged a request and the reply was late, the network worked and the server was blocked.
    CASE WHEN MIN(EXISTS (SELECT 1 FROM slow_request AS s JOIN flow AS f ON f.stream = s.stream
        WHERE s.node = a.server AND s.ms >= 500 AND f.client_unheard_s < 0.2 AND s.command NOT IN ('PSYNC', 'SYNC')
          AND (a.first_frame BETWEEN s.request_frame AND s.reply_frame
            OR a.last_frame BETWEEN s.request_frame AND s.reply_frame))) THEN 'stalled'
      WHEN MAX(a.late) THEN 'late' END AS "case",
    CASE WHEN EXISTS (SELECT 1 FROM flow AS o WHERE o.server = a.server AND o.client_host <> a.client
        AND o.replies > 0 AND o.unanswered = 0 AND o.last_frame > a.last_frame) THEN 'served'
      WHEN a.server IN (SELECT o.server FROM flow AS o WHERE o.handshake = 'answered' OR o.server_bytes > 0)
        THEN 'answered'
      ELSE 'unreached' END AS others, MAX(a.last_frame) AS last_frame, MIN(a.is_over) AS is_over
  FROM attempt AS a
  GROUP BY a.server
message: "{count:plural(connection attempt)} from {client} to {server:node} got no response. {others}"
impact: Each attempt hangs until the client sends its SYN again or times out.
words:
  others:
    served: "The server did respond to other hosts afterwards"
    answered: "The server did respond at another time in the capture"
    unreached: "No client in the capture reached this address"
explain: |
  SYN packets get neither a SYN-ACK nor an RST. A capture does not show where they were dropped. Possible causes are a
  firewall, a missing route, a host that is down, or a full accept queue. That queue holds new connections until the
  server accepts them, so it fills while the server is blocked. Its length is the smaller of tcp-backlog and
  net.core.somaxconn.
symptom_of: [connections]
breaks: [sessions]
may_cause: [replication]
evidence:
  - { source: "{client} to {server:node}",
      text: "SYN without a response: first in frame {first_frame}, tcp.stream eq {stream}" }
falsepositives:
  - "A bus port (see bus-port-blocked)."
references:
  - "https://redis.io/docs/latest/develop/reference/clients/"
fix:
  - advice:
      - text: On {client}, test the connection. If the test times out, check that the address is still in use, that its
          host is up, and that no firewall or security group blocks the port.
        on: server
        shell: nc -vz -w 3 {server.host} {server.port}
        where: local
        read_only: true
cases:
  stalled:
    title: A node stalled and did not accept new connections
    basis: inferred_cause
    rests_on: requests that were delayed at the same time
    message: "{count:plural(connection attempt)} to {server:node} got a late response or none. Requests were also
      delayed, so the server was probably blocked and its accept queue overflowed"
    symptom_of: [speed, timely_replies]
    may_cause: [network/high-latency]
    fix:
      - advice:
          - text: Look for a command that blocked the server. If you find none, check the host's CPU load and swap.
            on: server
            run: SLOWLOG GET 10
  late:
    title: New connections open late or not at all
    may_cause: [traffic/dead-peer, network/high-latency]
    client_effect: slow
    message: "{count:plural(connection attempt)} to {server:node} got no response for a second or more, while busy
      connections lost no packets"
    fix:
      - advice:
          - text: Check the count of accept queue overflows. If it grows, raise tcp-backlog and net.core.somaxconn,
              which take effect at the next restart. Otherwise, look for a rate limit in a firewall.
            on: server
            shell: nstat -asz TcpExtListenOverflows
            read_only: true
