title: A running node is unreachable at the address that it announces
severity: critical
basis: observation
client_effect: wrong_address
for: cluster
key: [id]
subjects: []
confirm: 2s
sql: |
  -- A node that still sends cluster bus messages is running. If most peers can't connect to that node, the node is
  -- unreachable at the address that it announces.
  SELECT m.id AS id, m.node AS node, m.role AS role, m.slot_count AS slot_count, m.observers AS observers,
    m.node AS address,
    CASE WHEN e.node IS NOT NULL THEN 'bound_elsewhere'
      WHEN (SELECT COUNT(DISTINCT b.purpose) FROM broken_connection AS b
        WHERE b.target = m.node AND b.origin = 'rcdoctor' AND b.result = 'refused') > 1 THEN 'refused'
      ELSE 'unreachable' END AS how
  FROM member AS m
  LEFT JOIN (
    SELECT DISTINCT n.node AS node FROM listener AS l
    JOIN node AS n ON n.port = l.port AND l.address <> n.host AND l.node IS NULL
    WHERE NOT is_unspecified(l.address) AND (n.host = l.machine OR is_loopback(n.host)
      OR l.machine IN (SELECT x.machine FROM host AS x WHERE ' ' || x.addresses || ' ' LIKE '% ' || n.host || ' %'))
  ) AS e ON e.node = m.node
  WHERE m.elsewhere = 1
    AND (SELECT COUNT(*) FROM broken_connection AS b
      WHERE b.purpose = 'bus' AND b.target = m.node AND b.origin <> 'rcdoctor') * 2
      -- Through a tunnel, rcdoctor has the view of one peer, and one broken link says little about the address.
      > MAX(m.observers, 2)
message: The {role} {node} appears to be running, but the other nodes can't reach it at its announced address. {how}
impact: "Clients and replicas are sent to the wrong address. There is no failover, and cluster_state stays ok."
words:
  how:
    bound_elsewhere: The server is bound to a different address
    refused: "Connections are refused, which suggests that the address is wrong or missing from the bind setting"
    unreachable: "The address or the bind setting may be wrong, or a firewall may block the client and bus ports"
    loopback: The node announces a loopback address
    duplicate: The host of another node has the same IP address
    other_node: The node announces {address}, where a different node responds
    forwarded: The port is forwarded to a different node
explain: |
  A node announces its address in every cluster bus message, and the other nodes pass it on to clients. A wrong
  cluster-announce-ip, a copied config file or a changed container address misdirects both nodes and clients. The node
  itself keeps its links to the other nodes, so it is not marked FAIL.
  To check manually: CLUSTER NODES on the other nodes shows this node without an address (noaddr), or disconnected.
breaks: [address, migration]
explains: [topology/ghost-node, topology/shard-down, topology/replica-follows-dead-or-replica]
evidence:
  - { source: "CLUSTER NODES of {observers:plural(node)}",
      text: "{id}, {role}, {slot_count:plural(slot)}: no working address" }
falsepositives:
  - "A node that has lost its nodes.conf. See node-identity-lost."
references: ["redis/redis#2527", "redis/redis#7460"]
fix:
  - advice:
      - text: Check which addresses the node (ID {id}) listens on. The bind setting in its config file must include
          the address that the other nodes should use.
        if: how = bound_elsewhere refused unreachable
      - if: not in container
        shell: ss -ltnp
        where: local
        read_only: true
      - text: If the announced address is wrong, correct it. Set REAL_IP to the node's actual IP address, and REAL_NODE
          to the host and port at which you can reach the node.
        on: REAL_NODE
        set: cluster-announce-ip {REAL_IP}
      - text: If the node has not rejoined the cluster within a minute, reconnect it with CLUSTER MEET. Set REAL_PORT to
          the node's client port.
        on: all.seed
        run: CLUSTER MEET {REAL_IP} {REAL_PORT}
cases:
  noaddr:
    basis: observation
    confirm: 2s
    sql: |
      -- CLUSTER NODES shows no address for a master that is flagged noaddr.
      -- The master's replicas still report the address as master_host and master_port.
      WITH announced AS (
        SELECT r.master_id AS id, MIN(p.master_host) AS host, MIN(p.master_port) AS port
        FROM member AS r
        JOIN replication AS p ON p.node = r.node
        WHERE r.role = 'replica'
        GROUP BY r.master_id
      )
      SELECT m.id AS id, m.node AS node, m.role AS role, m.slot_count AS slot_count, m.observers AS observers,
        t.host || ':' || t.port AS address, h.machine AS twin, t.host AS twin_address,
        t.port AS twin_port,
        CASE WHEN is_loopback(t.host) THEN 'loopback'
          WHEN h.machine IS NOT NULL THEN 'duplicate' ELSE 'other_node' END AS how,
        IIF(h.machine IS NULL, NULL, 'duplicate_address') AS "case"
      FROM ghost_member AS g
      JOIN member AS m ON m.id = g.id
      -- Without a replica, nothing shows that the master still runs. The rule node-identity-lost reports that case.
      JOIN announced AS t ON t.id = g.id
      LEFT JOIN (
        SELECT o.machine AS machine, ' ' || o.addresses || ' ' AS addresses, n.host AS host
        FROM host AS o
        JOIN host_process AS p ON p.machine = o.machine
        JOIN node AS n ON n.node = p.node
      ) AS h ON h.addresses LIKE '% ' || t.host || ' %' AND NOT is_loopback(t.host) AND h.host <> t.host
      LEFT JOIN cluster_info AS i ON i.slots_fail >= g.slot_count
      WHERE g.slot_count > 0
        AND (g.new_id IS NULL OR g.new_id IN (SELECT o.id FROM member AS o WHERE o.observers > 0))
        -- Skip a master whose slots are marked as failed, because that master is probably down.
        AND i.node IS NULL
        -- A master that has lost its nodes.conf restarts as a new node, which stays alone or is added without slots.
        -- Skip that case, because the master's address is not the problem.
        AND NOT EXISTS (SELECT 1 FROM node AS n
          WHERE n.host = t.host AND n.port = t.port AND (n.known_nodes = 1 OR n.role = 'master' AND n.slots_owned = 0))
    message: The other nodes have no address for the {role} {node}. {how}
  duplicate_address:
    message: The other nodes have no address for the {role} {node}. {how}
    evidence:
      - { source: "CLUSTER NODES of {observers:plural(node)}", text: "{id}, {role}: no working address" }
      - { source: "{twin} ip address", text: "{twin_address}" }
    fix:
      - advice:
          - text: On host "{twin}", remove the duplicate address from its network interface.
            shell: ip -br address show to {twin_address}
            where: local
            read_only: true
          - text: If the node has not rejoined the cluster a minute later, reconnect it with CLUSTER MEET.
            on: all.seed
            run: CLUSTER MEET {twin_address} {twin_port}
  forwarded:
    basis: observation
    confirm: 2s
    sql: |
      -- If a node is healthy on the cluster bus but another node responds on its client port, the port is probably
      -- forwarded to the wrong server.
      SELECT m.id AS id, m.node AS node, m.role AS role, m.slot_count AS slot_count, m.observers AS observers,
        m.node AS address, 'forwarded' AS how, a.node AS other
      FROM member AS m
      JOIN alias AS a ON a.address = m.node
      JOIN member AS o ON o.node = a.node AND o.id <> m.id
      WHERE m.answered = 0 AND m.observers > 0 AND m.fail_votes + m.pfail_votes = 0
    evidence:
      - { source: "{address}", text: "responds as {other}" }
    fix:
      - advice:
          - text: As root, find the NAT rule that forwards the client port, and remove it. The rule may also be on a
              router in between.
            shell: iptables -t nat -S
            where: host
            read_only: true
          - shell: nft -a list ruleset | grep -E 'dnat|redirect'
            where: host
            read_only: true
  reported:
    title: A node has no address for a master
    basis: observation
    key: [node, peer]
    subjects: { node: node, slots: slots }
    sql: |
      SELECT r.node AS node, r.peer AS peer, r.slots AS slots, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'owner-without-address'
    message: "{node:node} has no address for {peer}, the master of slots {slots}"
    impact: "The node redirects requests for those slots to an empty address, and there is no failover."
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: Don't remove the master from the cluster while it owns slots. Let rcdoctor look for the master and
              plan the repair.
            rcdoctor: fix {all.seed}
