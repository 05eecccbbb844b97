title: A node's host is unreachable from rcdoctor and from the other nodes
severity: error
basis: observation
fix_kind: repair
client_effect: connections_fail
obstacles: [master_down, no_candidate]
key: [node]
subjects: { node: node, successor: shard, pod_node: node }
sql: |
  SELECT c.target AS node, c.purpose AS purpose, c.layer AS layer, c.result AS result, c.source AS source, m.id AS id,
    m.role AS role, m.slot_count AS slot_count, m.fail_votes + m.pfail_votes AS votes, m.observers AS observers,
    m.observers - m.fail_votes - m.pfail_votes AS seeing, COALESCE(b.result, 'not_tried') AS bus, n.host AS host,
    IIF(m.slot_count = 0, 'copy_lost', 'slots_down') AS effect,
    (SELECT MIN(a.node) FROM node AS a WHERE a.state = 'answered') AS living,
    IIF(c.target IN (SELECT p.node FROM host_process AS p), 'running', 'unknown') AS alive,
    CASE WHEN EXISTS (SELECT 1 FROM pod AS p WHERE p.platform IS NOT NULL)
        AND c.target NOT IN (SELECT p.node FROM pod AS p WHERE p.state = 'running') THEN 'no_container'
      -- If rcdoctor can't reach healthy nodes either, its timeout says nothing about the host.
      WHEN EXISTS (SELECT 1 FROM member AS o WHERE o.elsewhere = 1) THEN 'out_of_reach' END AS "case",
    -- A recreated pod gets a new address, which the cluster learns only after the server starts.
    -- A pod that does not respond and is unknown to the cluster may therefore be the unreachable node.
    (SELECT MIN(p.node) FROM pod AS p JOIN node AS o ON o.node = p.node AND o.state <> 'answered'
      WHERE p.node NOT IN (SELECT k.node FROM member AS k)) AS pod_node,
    -- A failover often leaves the new master without a live replica.
    -- A master that has no live replica is therefore the best guess for the node that was promoted.
    CASE WHEN m.role = 'master' AND m.slot_count = 0 THEN
      (SELECT MIN(s.master) FROM shard AS s WHERE s.live_replicas = 0) END AS successor
  FROM broken_connection AS c
  JOIN member AS m ON m.node = c.target
  JOIN node AS n ON n.node = c.target
  LEFT JOIN probe AS b ON b.kind = 'bus-port' AND b.node = c.target
  WHERE c.origin = 'rcdoctor' AND c.purpose = 'client' AND is_unreachable(c.result)
    -- A name that does not resolve says nothing about the host.
    AND c.result <> 'unresolvable'
    -- A host whose bus port accepts connections is up. The rule node-unresponsive reports that case.
    AND NOT (c.result = 'timed_out' AND b.result IS 'open')
    AND (m.fail_votes + m.pfail_votes) * 2 > m.observers
    AND m.id NOT IN (SELECT g.id FROM ghost_member AS g WHERE g.new_id IS NOT NULL)
message: "The host of the {role} {node:node} is unreachable from rcdoctor and from {votes:plural(other node)}{alive}"
impact: "{effect}"
words:
  effect:
    copy_lost: "The shard has one fewer replica until the node returns."
    slots_down: "The master's slots are not served until a replica is promoted."
  alive:
    running: ". The server process is still running, so the problem is probably in the network"
    unknown: ""
  bus:
    not_tried: "not tried"
explain: |
  A host that is up refuses connections immediately if the server is not running. This host does not respond at all: it
  is off, disconnected from the network, or behind a firewall that drops packets. Its server may be running, and may
  even serve clients that still reach it.
  To check manually: ping the host, and try the port from the host of another node.
symptom_of: [startup, process, connections]
breaks: [replication, service, migration]
explains: [traffic/node-failed, topology/replica-follows-dead-or-replica]
evidence:
  - { source: "{source}", text: "{result}; its bus port: {bus}" }
  - { source: "CLUSTER NODES of the other nodes", text: "{votes} of {observers} cannot reach it, {seeing} still can" }
falsepositives:
  - "The process is down, but its host is up and refuses connections. See node-down."
  - "The node is unreachable only from the host that runs rcdoctor. See unreachable-from-here."
  - "A firewall that drops one port only."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - title: "restart or replace the nodes that are down, using the most recent data"
    risk: disruptive
    procedure: recover-nodes
  - advice:
      - text: Ping the host, then check the routes and firewalls on the path to it. The node rejoins
          automatically once it is reachable.
        shell: ping -c 3 {host}
        where: local
        read_only: true
      - text: If the node and its data are permanently lost, review the plan for recovering without the node.
        if: not alive = running
        rcdoctor: fix {all.seed} --gone {node}
cases:
  out_of_reach:
    title: A node does not respond to the other nodes
    message: "The {role} {node:node} does not respond to {votes:plural(other node)}. rcdoctor can't reach that network,
      so either the server or its host may be down"
  capture:
    title: A host has stopped responding to other nodes
    basis: observation
    subjects: { node: node, client: about }
    sql: |
      WITH silent AS MATERIALIZED (
        SELECT c.server_host AS host FROM connect_failure AS c
        WHERE c.bus = 0 AND c.outcome = 'unanswered' AND c.syns >= 2
        UNION
        -- On an open connection, an outage shows as unacknowledged data instead.
        SELECT IIF(f.client_unheard_s >= 1, host_of(f.server), f.client_host) FROM flow AS f
        WHERE f.kind <> 'bus' AND (f.client_unheard_s >= 1 OR f.server_unheard_s >= 1)
      )
      SELECT c.node AS node, c.server_host AS host, COUNT(DISTINCT c.client) AS hosts, MIN(c.client) AS client,
        SUM(c.syns) AS count, MIN(c.first_at) AS at, MIN(c.first_frame) AS first_frame, MIN(c.stream) AS stream,
        MAX(c.last_frame) AS last_frame, MIN(c.is_over) AS is_over
      FROM connect_failure AS c
      -- A silent bus port may just be blocked. An unreachable host is silent on its other connections too.
      WHERE c.bus = 1 AND c.outcome = 'unanswered' AND c.syns >= 2 AND c.server_host IN (SELECT s.host FROM silent AS s)
        AND NOT EXISTS (SELECT 1 FROM bus_node AS b WHERE b.node = c.node AND b.last_frame > c.first_frame)
        -- Later replies on other connections show that the sender's own network works, and that the capture includes
        -- both directions.
        AND EXISTS (SELECT 1 FROM flow AS f
          WHERE f.client_host = c.client AND f.server_bytes > 0 AND f.one_sided = 0 AND f.last_frame > c.first_frame)
      GROUP BY c.node
    message: "The host of {node:node} has not responded to {client} since {at:time} (frame {first_frame}).
      {count:plural(connection attempt)} from {hosts:plural(host)} got no reply"
    impact: "The host is down, or the network drops its packets. Its servers may still be running."
    evidence:
      - { source: "{client} to {node:node}, {at}",
          text: "no response: frame {first_frame}, tcp.stream eq {stream}" }
    fix:
      - advice:
          - text: Check from {client} that the host is up, then check the routes and firewalls on the path to it.
            shell: ping -c 3 {node.host}
            where: local
            read_only: true
    symptom_of: []
    breaks: [network, slot_owners]
    explains: [traffic/server-stall]
  from_clients:
    title: A host has stopped responding to clients
    basis: observation
    subjects: { node: node, client: about }
    optional: [traffic_error]
    sql: |
      WITH silent AS (
        SELECT c.server AS node, c.client AS client, c.first_frame AS first_frame, c.last_frame AS confirmed_frame
        FROM connect_failure AS c WHERE c.outcome = 'unanswered' AND c.syns >= 2
        UNION ALL
        -- Unacknowledged data may only mean that a firewall dropped one connection.
        -- Later CLUSTERDOWN errors confirm an outage.
        SELECT f.server, f.client_host, f.unheard_frame, (SELECT MIN(e.first_frame) FROM traffic_error AS e
          WHERE e.code = 'CLUSTERDOWN' AND e.first_frame > f.unheard_frame)
        FROM flow AS f WHERE f.client_unheard_s >= 1
      ),
      outage AS MATERIALIZED (
        SELECT s.node AS node, host_of(s.node) AS host, s.client AS client, MIN(s.first_frame) AS first_frame,
          (SELECT MAX(o.confirmed_frame) FROM silent AS o WHERE host_of(o.node) = host_of(s.node)) AS last_frame
        FROM silent AS s GROUP BY s.node
      )
      SELECT o.node AS node, o.host AS host, o.client AS client, o.first_frame AS first_frame
      FROM outage AS o
      WHERE o.last_frame IS NOT NULL
        -- A host can only have stopped responding if it replied earlier in the capture.
        AND EXISTS (SELECT 1 FROM flow AS f
          WHERE host_of(f.server) = o.host AND f.server_bytes > 0 AND f.first_frame < o.first_frame)
        -- If the client still gets replies on other connections, the client's own network works.
        AND EXISTS (SELECT 1 FROM flow AS f
          WHERE f.client_host = o.client AND f.server_bytes > 0 AND f.last_frame > o.first_frame
            AND f.client_unheard_s = 0)
        -- Skip hosts that had a working connection during the outage, because these hosts were still reachable.
        AND NOT EXISTS (SELECT 1 FROM flow AS f
          WHERE o.host IN (host_of(f.server), f.client_host) AND f.first_frame < o.last_frame
            AND f.last_frame > o.first_frame AND f.client_unheard_s + f.server_unheard_s + f.unanswered = 0
            AND COALESCE(f.idle_seconds, 0) < 1)
        -- If the capture includes a host's cluster bus traffic, the "capture" query above checks
        -- that host more precisely.
        AND o.host NOT IN (SELECT host_of(f.server) FROM flow AS f WHERE f.kind = 'bus')
    message: "The host of {node:node} stopped responding to the client {client} in frame {first_frame}, while other
      hosts still responded"
    impact: "Requests to this host time out. Either the host is down, or the network or a firewall drops its packets."
    evidence:
      - { source: "{client} to {node:node}", text: "packets are not acknowledged: first in frame {first_frame}" }
    fix:
      - advice:
          - text: Check from {client} that the host is up, then check the routes and firewalls on the path to it.
            shell: ping -c 3 {node.host}
            where: local
            read_only: true
    symptom_of: []
    breaks: [network, slot_owners]
    explains: [traffic/server-stall]
  no_container:
    title: No running container has the address of a cluster node
    message: "The {role} {node:node} is unreachable from {votes:plural(other node)}, and no running container has its
      address"
    fix:
      - title: "restart or replace the nodes that are down, using the most recent data"
        risk: disruptive
        procedure: recover-nodes
      - advice:
          - text: Find the node's container and start it with its original volume. The other nodes learn its new address
              automatically.
          - if: in kubernetes
            kubectl: get pods -o wide
          - text: Check the container whose server does not respond. It may be the same node at a new address.
            if: pod_node
            on: pod_node
            server: status
          - text: If the node and its data are permanently lost, review the plan for recovering without the node.
            rcdoctor: fix {all.seed} --gone {node}
