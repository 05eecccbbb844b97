title: The cluster bus port of a node is blocked
severity: critical
basis: observation
blocks: [promotion]
for: cluster
obstacles: [no_connection]
key: [node]
subjects: { node: node, successor: shard }
confirm: 2s
optional: [address_claim, advertised_endpoint, cluster_info, config]
sql: |
  WITH complaint AS (
    SELECT s.node AS node, MAX(s.ping_age_ms) AS ping_age_ms, COUNT(*) AS observers, MIN(s.lasting) AS lasting,
      SUM(s.ping_age_ms * 2 > o.node_timeout_ms AND s.silent * 2 <= o.known_nodes) AS trusted
    FROM (SELECT node, observer, ping_age_ms, lasting, COUNT(*) OVER (PARTITION BY observer) AS silent
      FROM bus_silence) AS s
    JOIN node AS o ON o.node = s.observer AND o.state = 'answered'
    GROUP BY s.node
  ),
  neighbourhood AS (
    SELECT a.host AS host, COUNT(*) AS nodes, COUNT(*) OVER () > 1 AS has_other_hosts FROM node AS a
    WHERE a.state = 'answered' GROUP BY a.host
  ),
  -- Bus ports should be open only to the nodes. A failed probe means little unless another probe has succeeded.
  probes AS (SELECT TOTAL(b.result = 'open') > 0 AS reach_bus FROM probe AS b WHERE b.kind = 'bus-port'),
  -- While a cluster is being created, no node has keys, and some nodes know no owner for some slots.
  creation AS (
    SELECT MAX(i.size) BETWEEN 1 AND 2 AS lacks_masters,
      -- redis-cli gives every node a config epoch before it introduces the nodes.
      MAX(i.size > 0 OR i.known_nodes > 1 OR i.my_epoch > 0 AND i.messages_received = 0) AS has_begun
    FROM cluster_info AS i
    HAVING MIN(i.slots_assigned) < 16384 AND NOT EXISTS (SELECT 1 FROM node AS a WHERE a.keys > 0)
  )
  SELECT n.node AS node, n.host AS host, COALESCE(n.bus_port, n.port + 10000) AS bus_port, p.result AS probe,
    -- If this node lost its slots in a failover, the new master is probably the one that has no live replica.
    CASE WHEN m.role = 'master' AND m.slot_count = 0 THEN
      (SELECT MIN(s.master) FROM shard AS s WHERE s.live_replicas = 0) END AS successor,
    COALESCE(m.fail_votes + m.pfail_votes, 0) AS votes, COALESCE(m.observers, 0) AS observers,
    COALESCE(c.observers, 0) AS waiting, COALESCE(c.ping_age_ms, 0) / 1000 AS ping_age_seconds, t.tried AS tried,
    c.lasting AND NOT p.ok AND n.uptime_seconds * 1000 > c.ping_age_ms AS lasting,
    CASE WHEN m.observers = 0 AND NOT w.reach_bus AND k.has_begun IS NOT 1 THEN 'from_here'
      -- Nodes on the same host reach each other despite its firewall.
      WHEN k.lacks_masters IS NOT NULL AND m.observers < h.nodes THEN 'creation' END AS "case"
  FROM node AS n
  JOIN probes AS w
  LEFT JOIN member AS m ON m.node = n.node
  LEFT JOIN neighbourhood AS h ON h.host = n.host
  LEFT JOIN creation AS k
  LEFT JOIN probe AS p ON p.kind = 'bus-port' AND p.node = n.node
  LEFT JOIN complaint AS c ON c.node = n.node
  LEFT JOIN (
    SELECT x.target AS node, COUNT(*) AS tried FROM broken_connection AS x
    WHERE x.purpose = 'bus' AND x.layer = 'packets' AND x.probed AND x.origin <> 'rcdoctor' GROUP BY x.target
  ) AS t ON t.node = n.node
  WHERE n.state = 'answered' AND (
    -- A blocked bus port leaves the pings of most peers unanswered, whereas a broken link affects only a few peers.
    c.trusted * 2 > COALESCE(m.observers, 0)
      -- Skip nodes that accept bus connections but don't reply, because the likely cause is then TLS or the MTU.
      AND NOT EXISTS (
        SELECT 1 FROM broken_connection AS x WHERE x.purpose = 'bus' AND x.target = n.node AND x.holds = 'packets'
      )
    OR is_connect_failure(p.result) AND (
      MAX(COALESCE(c.observers, 0), m.disconnected_votes) * 2 > IIF(w.reach_bus, 0, m.observers)
      -- A single node that owns all slots needs no cluster bus.
      OR (COALESCE(m.observers, 0) = 0 AND n.slots_owned IS NOT 16384
          OR "case" = 'creation' AND (k.lacks_masters OR h.has_other_hosts))
        -- If rcdoctor can't reach other running nodes either, the port may be blocked only for rcdoctor.
        AND NOT EXISTS (SELECT 1 FROM member AS o WHERE o.elsewhere = 1))
    OR t.tried * 2 > m.observers
    OR p.result IS NOT 'open' AND (m.fail_votes + m.pfail_votes) * 2 > m.observers
  )
    -- If the client port fails too at the node's announced address, that address is wrong, and no port is blocked.
    AND n.node NOT IN (
      SELECT a.node FROM address_claim AS a JOIN node AS r ON r.node = a.node AND r.host <> host_of(a.address)
      WHERE (a.answers_id <> a.id OR is_connect_failure(a.result))
        -- The cluster bus uses neither host names nor the addresses that are only for clients.
        AND NOT is_host_name(a.address)
        AND NOT EXISTS (SELECT 1 FROM config AS s WHERE s.node = a.node AND s.origin = 'live'
          AND s.name IN ('cluster-announce-client-ipv4', 'cluster-announce-client-ipv6') AND s.value <> '')
        -- From behind NAT, even the right address fails. It is wrong only if the node also announces another one.
        AND (r.forwarded IS NOT 1 OR r.host IN (SELECT e.endpoint FROM advertised_endpoint AS e)))
message: "{node:node} responds to clients, but the other nodes can't connect to it"
cause: "cluster bus port {bus_port} is blocked"
impact: "New nodes can't join through this node. If the node's outgoing connections also fail, the node will be marked
  FAIL and may be failed over."
words:
  itself:
    sending: "Outgoing traffic from the node still gets through"
    silent: "The capture shows no later bus messages from the node, so its host may be down"
explain: |
  Every node has two ports: one for clients and one for the cluster bus, which carries node-to-node traffic. By default,
  the bus port is the client port plus 10000. Because this port does not appear in the config file, it is often missing
  from firewall rules.
  Each node opens bus connections to all others and pings them. A node that does not reply within cluster-node-timeout
  is marked PFAIL. When only one direction is blocked, the node's own pings still get through and the other nodes
  consider it alive. So cluster_state stays ok everywhere until something else breaks as well.
  A wrong announced bus port (cluster-announce-bus-port) has the same effect: the other nodes use the wrong port.
  In a capture, SYNs to the bus port are neither answered nor refused.
  To check manually: CLUSTER NODES on the other nodes shows an old ping-sent time for this node (fifth field), and nc
  -vz HOST BUSPORT from their hosts fails. The link state column alternates between values, so do not trust it alone.
symptom_of: [connections]
breaks: [replication, bus, election]
explains: [slots/slot-uncovered, topology/isolated-node]
evidence:
  - { source: "connections from the hosts of other nodes", text: "{tried} fail" }
  - { source: "probe of port {bus_port} on {host} from here", text: "{probe}" }
  - { source: "CLUSTER NODES of the other nodes",
      text: "{waiting:plural(node)} waiting for a ping reply, the longest for {ping_age_seconds:duration}" }
  - { source: "CLUSTER NODES of the other nodes", text: "{votes} of {observers} nodes mark the node PFAIL or FAIL" }
falsepositives:
  - "rcdoctor runs outside the firewall and can't reach the bus port, but the nodes can reach each other."
  - "The node is frozen or down. In that case, its client port does not respond either."
  - "The observing node is itself isolated, and gets no replies from most nodes."
  - "A FAIL flag remains after the node has recovered, although its bus port is open and it replies to pings."
references:
  - "redis/redis#5881"
  - "redis/redis#13268"
  - "redis/redis#4790"
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/"
fix:
  - advice:
      - text: As root, open the bus port to the other nodes. Don't open the port to any other host, because the
          cluster bus has no password.
        firewall: "{bus_port}"
      - text: Then test the port from another node.
        on: node.peer
        shell: nc -vz -w 3 {host} {bus_port}
        read_only: true
      - text: If no firewall blocks the port, check cluster-announce-bus-port. It must be 0 (the default) or a port
          that reaches the node's cluster bus.
        run: CONFIG GET cluster-announce-bus-port
      - text: If the port is open and the cluster bus uses TLS, check that the nodes trust each other's certificates.
cases:
  from_here:
    title: rcdoctor can't reach the cluster bus port of a new node
    severity: warning
    message: "rcdoctor can't connect to cluster bus port {bus_port} of {node:node}, which has not joined a cluster"
    impact: "If the port is closed to the other nodes too, the node can't join them."
  creation:
    # One blocked port keeps the whole cluster from forming.
    subjects: { node: about }
    impact: "The nodes can't join each other, so the cluster can't be created."
    explains: [slots/slot-uncovered, slots/slot-already-busy, topology/cluster-not-formed, topology/isolated-node,
      topology/membership-asymmetric]
  capture:
    title: The cluster bus port of a node is unreachable
    basis: observation
    subjects: { node: node, client: about }
    sql: |
      WITH failure AS (
        SELECT c.*, EXISTS (SELECT 1 FROM bus_node AS b WHERE b.node = c.node AND b.last_frame > c.first_frame) AS sends
        FROM connect_failure AS c
        WHERE c.outcome = 'unanswered' AND c.bus = 1 AND c.syns >= 3
      )
      SELECT c.node AS node, c.server AS server, MIN(c.client) AS client, COUNT(DISTINCT c.client) AS hosts,
        SUM(c.count) AS count, MIN(c.first_frame) AS first_frame, IIF(c.sends, 'sending', 'silent') AS itself,
        MAX(c.last_frame) AS last_frame, MIN(c.is_over) AS is_over
      FROM failure AS c
      -- A host that is silent on its other connections too was unreachable, unless the node sent during the outage.
      WHERE host_of(c.node) NOT IN (
          SELECT host_of(p.server) FROM connect_failure AS p
          WHERE p.bus = 0 AND p.outcome = 'unanswered' AND p.syns >= 2
          UNION
          SELECT IIF(f.client_unheard_s >= 1, host_of(f.server), f.client_host) FROM flow AS f
          WHERE f.kind <> 'bus' AND (f.client_unheard_s >= 1 OR f.server_unheard_s >= 1))
        OR c.sends AND NOT EXISTS (SELECT 1 FROM flow AS f WHERE f.server = c.server AND f.server_bytes > 0
          AND f.client_host <> host_of(c.server) AND f.first_frame > c.first_frame)
      GROUP BY c.node, c.server
      -- Failures from a single host prove nothing if that host has stopped sending, because it may be isolated.
      HAVING COUNT(DISTINCT c.client) >= 2 OR COALESCE(
        (SELECT MAX(m.last_frame) FROM bus_message AS m WHERE m.source = c.client) * 2 > c.first_frame + c.last_frame,
        1)
    message: The cluster bus port of {node:node} did not respond to {count:plural(connection attempt)} from
      {hosts:plural(host)} (first in frame {first_frame}). {itself}
    impact: "Nodes that can't ping this node may flag it as PFAIL after cluster-node-timeout."
    evidence:
      - { source: "{client} to {server:node}",
          text: "unanswered SYN, {count:plural(time)}: first in frame {first_frame}" }
    fix:
      - advice:
          - text: Test the client port from {client}. If this test also times out, the host is down or cut off, so skip
              the other steps.
            if: itself = silent
            shell: nc -vz -w 3 {node.host} {node.port}
            where: local
            read_only: true
          - text: As root, open the bus port to all other nodes.
            firewall: "{server.port}"
          - text: Then test the port from {client}.
            shell: nc -vz -w 3 {server.host} {server.port}
            where: local
            read_only: true
  reported:
    title: New nodes have not connected to each other on the cluster bus
    severity: warning
    basis: inference
    rests_on: the point at which the output ends
    subjects: [node]
    sql: |
      SELECT r.node AS node, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'join-hangs'
    message: "The output ends with redis-cli still waiting for the cluster to join. The cluster bus ports of the nodes
      may be blocked"
    impact: "The cluster is not created."
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: Open or publish the bus port (client port + 10000) of each node, to the other nodes only.
          - text: Create the cluster with addresses at which the nodes can reach each other. 127.0.0.1 works only if all
              nodes share one network namespace.
