title: A cluster handshake does not complete
severity: warning
basis: observation
key: [address]
subjects: [address]
confirm: 2s
sql: |
  SELECT b.subject AS address, SUM(b.observers) AS observers, b.handshake_port AS tried,
    MAX(n.bus_port) AS announced, IIF(n.node IS NULL, NULL, 'wrong_port') AS "case"
  FROM node_view AS b
  LEFT JOIN node AS n ON n.node = b.subject AND n.bus_port <> b.handshake_port
  WHERE b.health = 'handshake'
  GROUP BY b.subject
message: "{observers:plural(node)} cannot complete the cluster handshake with {address}"
impact: "The node at that address cannot join the cluster. Each attempt adds a temporary entry to CLUSTER NODES."
explain: |
  CLUSTER MEET, or gossip about an unknown node, starts a handshake. The node connects to the peer's bus port, and lists
  the peer under a temporary ID until it receives the real node ID. This normally takes a fraction of a second. Without
  a reply, the handshake is dropped after cluster-node-timeout, and restarts with the next request. Either the bus port
  can't be reached (by default the client port plus 10000), or a removed node keeps being reintroduced, by an operator's
  retry loop or because the node is still running. CLUSTER MEET replies OK before the handshake takes place.
  To check manually: CLUSTER NODES shows the flag handshake for this address, each time with a different ID.
symptom: true
symptom_of: [bus]
evidence:
  - { source: "CLUSTER NODES of {observers:plural(node)}", text: "{address} handshake" }
falsepositives:
  - "The node was just added, or is still connecting to the other nodes of a large cluster."
references:
  - "redis/redis#2965"
  - "redis/redis#5881"
  - "redis/redis#13268"
  - "valkey-io/valkey#1247"
  - "valkey-io/valkey#1251"
  - "https://redis.io/docs/latest/commands/cluster-meet/"
fix:
  - advice:
      - text: If the node should join, check that it runs in cluster mode.
        on: address
        run: CLUSTER INFO
      - text: Check that the other nodes can reach its cluster bus port.
        on: address.peer
        shell: nc -vz -w 3 {address.host} {address.bus_port}
        read_only: true
      - text: If the node should not join, find the script or controller that keeps sending CLUSTER MEET, and turn it
          off. The handshake expires after cluster-node-timeout.
cases:
  wrong_port:
    title: A cluster handshake uses the wrong bus port
    symptom_of: []
    subjects: { address: about }
    explains: [slots/slot-uncovered, slots/slot-already-busy, topology/cluster-not-formed, topology/isolated-node]
    message: "The handshake with {address} goes to bus port {tried}, but that node announces bus port {announced}"
    evidence:
      - { source: "CLUSTER NODES of {observers:plural(node)}", text: "{address}@{tried} handshake" }
      - { source: "CLUSTER NODES of {address}", text: "{address}@{announced} myself" }
    fix:
      - advice:
          - text: Repeat CLUSTER MEET with the bus port as its third argument. Set MEETING_NODE to the address of the
              node that began the handshake.
            on: MEETING_NODE
            run: CLUSTER MEET {address.host} {address.port} {announced}
  meet:
    title: The address given to CLUSTER MEET is unreachable
    basis: observation
    key: [client, node]
    subjects: { node: node, server: node, client: about }
    sql: |
      SELECT m.client AS client, m.node AS node, c.server AS server, c.outcome AS outcome, c.count AS count,
        c.first_frame AS first_frame, m.first_frame AS meet_frame
      FROM traffic_command AS m
      JOIN bus_node AS b ON b.node = m.node
      JOIN connect_failure AS c ON c.client = b.host AND c.bus = 0 AND c.count >= 5 AND c.first_frame > m.first_frame
      WHERE m.command = 'CLUSTER MEET'
        -- CLUSTER MEET connects to a cluster bus port, so failed connections to a client port have another cause.
        AND NOT EXISTS (SELECT 1 FROM bus_node AS o WHERE o.node = c.server)
        AND NOT EXISTS (SELECT 1 FROM traffic_peer AS p WHERE p.node = c.server)
    message: "After CLUSTER MEET, {node:node} cannot connect to the cluster bus port {server:node}.
      {count:plural(attempt was|attempts were)} {outcome} (first in frame {first_frame})"
    impact: "The new node does not join the cluster, although CLUSTER MEET returned OK."
    evidence:
      - { source: "{client} to {node:node}", text: "CLUSTER MEET: frame {meet_frame}" }
      - { source: "{node:node} to {server:node}",
          text: "SYN {outcome}: first in frame {first_frame}, {count:plural(attempt)}" }
    fix:
      - advice:
          - text: Check that the new node runs with cluster-enabled yes and that its cluster bus port is reachable.
            shell: nc -vz -w 3 {server.host} {server.port}
            read_only: true
          - text: Set NEW_HOST, NEW_PORT and NEW_BUS_PORT to the IP address and ports on which the new node listens, and
              repeat CLUSTER MEET.
            run: CLUSTER MEET {NEW_HOST} {NEW_PORT} {NEW_BUS_PORT}
    symptom_of: []
    explains: [traffic/connect-refused, traffic/connect-unanswered]
