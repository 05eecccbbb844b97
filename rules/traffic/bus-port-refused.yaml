title: "The cluster bus port of a node refuses connections"
severity: error
basis: observation
key: [node]
subjects: { node: node, client: about }
parameters:
  minimum:
    default: 20
    unit: "attempts"
    meaning: "minimum number of refused connections; a few are normal during a restart"
sql: |
  SELECT c.node AS node, c.server AS server, MIN(c.client) AS client, COUNT(DISTINCT c.client) AS hosts,
    SUM(c.count) AS count, CAST(SUM(c.per_second) AS INTEGER) AS per_second, MIN(c.first_frame) AS first_frame
  FROM connect_failure AS c
  WHERE c.outcome = 'refused' AND c.bus = 1
  GROUP BY c.node, c.server
  HAVING SUM(c.count) >= :minimum
    -- Skip a cluster bus port that accepted a connection later, because the node was probably just restarting.
    AND NOT EXISTS (
      SELECT 1 FROM flow AS f WHERE f.server = c.server AND f.handshake = 'answered' AND f.first_frame > c.first_frame
    )
message: "{node:node} refused {count:plural(connection attempt)} on its cluster bus port ({server:node})"
impact: "If the node stays unreachable, any slots that it owns fail over or become unavailable."
explain: |
  Each node tries to reconnect to a peer every 100 ms. If the host replies with RST, either the server is not running,
  or it announces a bus port on which it does not listen (cluster-announce-bus-port).
symptom_of: [startup, process]
breaks: [bus]
explains: [traffic/connect-refused]
evidence:
  - { source: "{client} to {server:node}",
      text: "SYN answered by RST, {count:plural(time)}: first in frame {first_frame}" }
falsepositives:
  - "A restart that takes a second or two."
references: ["https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"]
fix:
  - advice:
      - text: Check that the server is running and listens on port {server.port}. If the cluster bus listens on another
          port, correct cluster-announce-bus-port. If the port is right, look for a firewall rule that rejects it.
        shell: ss -ltnp
        read_only: true
