title: Client connections are refused
severity: error
basis: observation
client_effect: connections_fail
key: [server]
subjects: { server: node, client: about }
parameters:
  minimum:
    default: 3
    unit: "attempts"
    meaning: "minimum number of refused connections; a few are normal during a restart"
sql: |
  SELECT r.*, IIF(r.server NOT IN (SELECT o.node FROM traffic_outage AS o) AND EXISTS (
      SELECT 1 FROM flow AS f WHERE f.server = r.server AND f.replies > 0 AND f.first_frame < r.last_frame
        AND f.last_frame > r.last_frame
    ), 'rejected', 'no_listener') AS what
  FROM (
    SELECT c.server AS server, MIN(c.client) AS client, COUNT(DISTINCT c.client) AS clients, SUM(c.count) AS count,
      MIN(c.first_frame) AS first_frame, MIN(c.stream) AS stream, MAX(c.last_frame) AS last_frame,
      MAX(c.seconds) AS seconds, MIN(c.is_over) AS is_over
    FROM connect_failure AS c
    WHERE c.outcome = 'refused' AND c.bus = 0
    GROUP BY c.server
    HAVING SUM(c.count) >= :minimum
  ) AS r
  -- Refusals are harmless if a connection then succeeds, after a quick restart or a fallback from IPv6 to IPv4.
  WHERE NOT EXISTS (SELECT 1 FROM flow AS f WHERE f.handshake = 'answered' AND f.first_frame > r.last_frame
    AND (f.server = r.server AND r.seconds < 2
      OR r.server LIKE '[%' AND f.server NOT LIKE '[%' AND port_of(f.server) = port_of(r.server)))
message: "{server:node} refused {count:plural(connection attempt)} from {clients:plural(host)}. {what}"
impact: "The affected clients can't send requests to this address."
words:
  what:
    rejected: "Other connections still work, which suggests that a firewall rejects the attempts or the server has
      stopped listening on this address"
    no_listener: "Either nothing is listening on that port, or a firewall rejects the attempts"
explain: |
  The host is up, but nothing listens on this port. Either the node is not running, it listens on another address (bind)
  or port, or a firewall rejects with RST. If the node is active on the cluster bus, only its client port is wrong.
symptom_of: [startup, process]
breaks: [redundancy, sessions]
evidence:
  - { source: "{client} to {server:node}",
      text: "SYN answered by RST: first in frame {first_frame}, tcp.stream eq {stream}" }
falsepositives:
  - "A brief outage during a restart."
  - "A bus port (see bus-port-refused)."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/config/"
fix:
  - advice:
      - text: List the listening ports on the host. If the server listens on this address, look for a firewall rule that
          rejects {client}.
        on: server
        shell: ss -ltnp
        read_only: true
      - text: Otherwise, check the server's log and its port and bind settings. If the address is wrong or no longer in
          use, correct it on {client}.
