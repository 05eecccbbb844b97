title: Client connections are refused
severity: error
client_effect: connections_fail
key: [server]
subjects: { server: node, client: about }
parameters:
  minimum:
    default: 3
    unit: "attempts"
    meaning: "minimum number of refused connections; a few are normal during a restart"
sql: |
  SELECT r.*, (
    SELECT MIN(f.server) FROM flow AS f
    WHERE host_of(f.server) = host_of(r.server) AND f.kind = 'resp' AND f.server_bytes > 0
      AND f.server <> r.server
  ) AS other,
    CASE
      WHEN r.server NOT IN (SELECT o.node FROM traffic_outage AS o) AND EXISTS (
        SELECT 1 FROM flow AS f WHERE f.server = r.server AND f.replies > 0 AND f.first_frame < r.last_frame
          AND f.last_frame > r.last_frame
      ) THEN 'rejected'
      WHEN k.nodes IS NULL OR member.node IS NOT NULL OR sought.host IS NOT NULL THEN 'no_listener'
      WHEN home.host IS NOT NULL THEN 'wrong_port'
      ELSE 'no_member' END AS what
  FROM (
    SELECT c.server AS server, MIN(c.client) AS client, COUNT(DISTINCT c.client) AS clients, SUM(c.count) AS count,
      MIN(c.first_frame) AS first_frame, MIN(c.stream) AS stream, MAX(c.last_frame) AS last_frame,
      MAX(c.seconds) AS seconds
    FROM connect_failure AS c
    WHERE c.outcome = 'refused' AND c.bus = 0
    GROUP BY c.server
    HAVING SUM(c.count) >= :minimum
  ) AS r
  LEFT JOIN (SELECT COUNT(*) AS nodes FROM bus_node) AS k ON k.nodes >= 2
  LEFT JOIN (SELECT b.node AS node FROM bus_node AS b UNION SELECT g.subject FROM bus_gossip AS g) AS member
    ON member.node = r.server
  -- If cluster nodes try and fail to connect to a host, that host probably belongs to the cluster.
  LEFT JOIN (
    SELECT DISTINCT m.server_host AS host FROM connect_failure AS m JOIN bus_node AS n ON n.host = m.client
  ) AS sought ON sought.host = host_of(r.server)
  LEFT JOIN (SELECT DISTINCT h.host AS host FROM bus_node AS h) AS home
    ON home.host = host_of(r.server)
  -- Ignore a quick restart, in which the server refused connections for less than two seconds and then recovered.
  WHERE NOT (
    COALESCE(r.seconds, 2) < 2
    AND EXISTS (SELECT 1 FROM flow AS f
      WHERE f.server = r.server AND f.handshake = 'answered' AND f.first_frame > r.last_frame)
  )
message: "{server:node} refused {count:plural(connection attempt)} from {clients:plural(host)}. {what}"
impact: "The affected clients can't send requests to this address."
words:
  what:
    rejected: "Other connections still work, which suggests that a firewall rejects the attempts or the server has
      stopped listening on this address"
    no_listener: "Either nothing is listening on that port, or a firewall rejects the attempts"
    wrong_port: "The cluster node on that host uses a different port, so the clients may have the wrong port"
    no_member: "No captured bus message names this address, so the clients' node list may be out of date"
explain: |
  The host is up, but nothing listens on this port. Either the node is not running, it listens on another address (bind)
  or port, or a firewall rejects with RST. If the node is active on the cluster bus, only its client port is wrong.
symptom_of: [startup, process]
breaks: [redundancy, sessions]
evidence:
  - { source: "{client} to {server:node}",
      text: "SYN answered by RST: first in frame {first_frame}, tcp.stream eq {stream}" }
  - { source: "{other:node}", text: "this port on the same host accepts clients and may be the intended port" }
falsepositives:
  - "A brief outage during a restart."
  - "A bus port (see bus-port-refused)."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/config/"
fix:
  - advice:
      - text: Remove {server:address} from the configuration of the application on {client}.
        if: what = no_member
      - text: Look up the port that the node listens on, and correct it in the application on {client}.
        if: what = wrong_port
        on: server
        shell: ss -ltnp
        read_only: true
      - text: List the listening ports on the host. If the server is stopped, start it. If it is running, correct its
          port and bind settings.
        if: what = no_listener
        on: server
        shell: ss -ltnp
        read_only: true
      - text: Check that the server still listens on this address. If it does, look for a firewall rule that rejects
          {client}.
        if: what = rejected
        on: server
        shell: ss -ltnp
        read_only: true
