title: Connection attempts get no response
severity: error
client_effect: connections_fail
key: [server]
subjects: { server: node, client: about }
sql: |
  SELECT c.server AS server, MIN(c.client) AS client, COUNT(DISTINCT c.client) AS clients, SUM(c.count) AS count,
    MIN(c.first_frame) AS first_frame, MIN(c.stream) AS stream,
    CASE WHEN EXISTS (
      -- If the server kept responding to other clients during the failures, only this client's packets were dropped.
      SELECT 1 FROM flow AS o WHERE o.server = c.server AND o.client_host <> c.client AND (
        o.handshake = 'answered' AND o.first_frame > c.first_frame OR o.replies > 0 AND o.unanswered = 0
          AND o.last_frame > c.last_frame
      )
    ) THEN 'dropped'
      WHEN c.server IN (SELECT o.server FROM flow AS o WHERE o.handshake = 'answered' OR o.server_bytes > 0)
        THEN 'answered'
      WHEN k.nodes IS NOT NULL AND member.node IS NULL AND sought.host IS NULL THEN 'no_member'
      ELSE 'unreached' END AS others
  FROM connect_failure AS c
  LEFT JOIN (SELECT COUNT(*) AS nodes FROM bus_node) AS k ON k.nodes >= 2
  LEFT JOIN (SELECT b.node AS node FROM bus_node AS b UNION SELECT g.subject FROM bus_gossip AS g) AS member
    ON member.node = c.server
  -- If cluster nodes try and fail to connect to a host, that host probably belongs to the cluster.
  LEFT JOIN (
    SELECT DISTINCT m.server_host AS host FROM connect_failure AS m JOIN bus_node AS n ON n.host = m.client
  ) AS sought ON sought.host = host_of(c.server)
  WHERE c.outcome = 'unanswered' AND c.bus = 0
    -- A single unanswered SYN proves nothing, because the capture may have ended before the reply arrived.
    AND c.syns >= 2
    -- If only one direction was captured, every connection attempt looks unanswered.
    -- Skip the client unless the capture shows a response on at least one of its connections.
    AND EXISTS (SELECT 1 FROM flow AS f
      WHERE f.client_host = c.client AND (f.handshake = 'answered' OR f.server_bytes > 0) AND f.one_sided = 0)
  GROUP BY c.server
message: "{server:node} did not respond to {count:plural(connection attempt)} from {client}. {others}"
impact: >-
  Each attempt hangs until the client times out.
words:
  others:
    dropped: "Other clients can connect, so packets are probably being dropped between this client and the server"
    answered: "The server did respond at another time in the capture"
    no_member: "No captured bus message names this address, so the clients' node list may be out of date"
    unreached: "No client in the capture reached this address"
explain: |
  SYN packets get neither a SYN-ACK nor an RST. A host that is up with no listener on the port would refuse the
  connection, so something drops the packets: a firewall rule (DROP), a security group, a route, a host that is down, or
  a full accept queue.
symptom_of: [connections]
breaks: [replication, sessions]
evidence:
  - { source: "{client} to {server:node}",
      text: "SYN without a response: first in frame {first_frame}, tcp.stream eq {stream}" }
falsepositives:
  - "A capture that misses the return path. The rule requires that other connections of this client were captured in
    both directions."
  - "A bus port (see bus-port-blocked)."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/"
fix:
  - advice:
      - text: Remove {server:address} from the configuration of the application on {client}.
        if: others = no_member
      - text: On {client}, test the connection. If the test times out, check that the server's host is up and that no
          firewall or security group blocks the port.
        if: not others = no_member
        on: server
        shell: nc -vz -w 3 {server.host} {server.port}
        where: local
        read_only: true
