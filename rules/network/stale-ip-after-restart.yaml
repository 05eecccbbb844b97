title: Other nodes still use the old address of a node
severity: error
basis: observation
fix_kind: repair
client_effect: wrong_address
blocks: [promotion]
predicts_startup: true
key: [node]
subjects: [node, claimed]
confirm: 2s
optional: [config, pod_service]
sql: |
  SELECT c.node AS node, c.address AS claimed, c.observers AS observers, c.result AS result,
    o.address AS own_address, n.host AS host, n.port AS port,
    (SELECT 'critical' FROM cluster_info AS i WHERE i.node = n.node AND i.state = 'fail') AS severity,
    (SELECT MIN(l.node) FROM node AS l WHERE l.state = 'answered' AND l.node <> n.node) AS living
  FROM address_claim AS c
  JOIN address_claim AS o ON o.id = c.id AND o.own = 1 AND o.address <> c.address
  JOIN node AS n ON n.node = c.node AND n.state = 'answered'
  WHERE c.own = 0
    AND (c.answers_id <> c.id OR c.answers_id IS NULL AND is_connect_failure(c.result))
    -- The nodes record each other's IP addresses, so a host name is never an old address.
    AND NOT is_host_name(c.address)
    -- A node that listens only on loopback is unreachable because of its bind setting, not because it has moved.
    AND NOT (NOT is_loopback(c.address) AND EXISTS (SELECT 1 FROM config AS b WHERE b.node = n.node
      AND b.name = 'bind' AND b.origin = 'live' AND binds_only_loopback(b.value)))
    -- Before Redis 7.0, peers on the same host record the first address of the bind setting.
    AND NOT (is_loopback(c.address) AND EXISTS (SELECT 1 FROM config AS b WHERE b.node = n.node
      AND b.name = 'bind' AND b.origin = 'live' AND binds_loopback_first(b.value) AND n.version_num < 70000))
    -- Skip addresses from the cluster-announce-client-* settings, because the node announces these
    -- addresses on purpose.
    AND NOT EXISTS (SELECT 1 FROM config AS a WHERE a.node = n.node AND a.origin = 'live'
      AND a.name LIKE 'cluster-announce-client-%'
      AND (c.address LIKE a.value || ':%' OR c.address LIKE '%:' || a.value))
    -- An address or a port that a setting announces is not an old address.
    AND NOT EXISTS (SELECT 1 FROM config AS a WHERE a.node = n.node AND a.origin = 'live'
      AND (a.name, c.address) IN (VALUES ('cluster-announce-ip', a.value || ':' || n.port),
        ('cluster-announce-port', n.host || ':' || a.value)))
    -- Skip the addresses of Kubernetes Services, because a Service keeps the same address when a pod restarts.
    AND c.address NOT IN (SELECT s.address FROM pod_service AS s)
    -- rcdoctor may be in another network, so trust the peers if all of them reach the node.
    AND NOT EXISTS (SELECT 1 FROM member AS m
      WHERE m.id = c.id AND m.observers > 0
        AND (c.observers * 2 > m.observers + 1 OR is_unreachable(c.result) OR is_loopback(c.address))
        AND m.fail_votes + m.pfail_votes + m.disconnected_votes = 0
        AND m.node NOT IN (SELECT s.node FROM bus_silence AS s))
    -- Through a forwarded port, rcdoctor reaches only one node, and all announced addresses look unreachable.
    -- Skip that case, because it does not show that a node has moved.
    AND (EXISTS (SELECT 1 FROM node AS l WHERE l.state = 'answered' AND l.node <> n.node)
      OR NOT EXISTS (SELECT 1 FROM member AS m WHERE m.elsewhere = 1))
message: "{node:node} has moved, but {observers:plural(node still uses|nodes still use)} its old address {claimed}"
impact: "The other nodes can't reach the node and will soon mark it FAIL. Clients are redirected to the old address."
explain: |
  A node that restarts with a new address (a new container, DHCP lease or host) announces it over its outgoing cluster
  bus connections. If the addresses of the other nodes have also changed, for example after all containers were
  restarted, the nodes can't find each other.
  To check manually: compare the address of the node in CLUSTER NODES of the other nodes with the one at which it
  responds.
symptom_of: [address]
breaks: [connections]
explains: [replication/replica-wrong-master-address, topology/shard-down, topology/master-majority-lost]
evidence:
  - { source: "CLUSTER NODES of {observers:plural(node)}", text: "{claimed}" }
  - { source: current address, text: "{own_address}" }
  - { source: "connect to {claimed}", text: "{result}" }
falsepositives:
  - "The address has just changed, and gossip has not propagated yet."
  - "Both addresses lead to the same node."
references: ["bitnami/charts#20395", "bitnami/charts#10774", "redis/redis#3229"]
fix:
  - title: "reconnect {node} to the cluster at its new address"
    risk: safe
    procedure: meet-node
  - advice:
      - text: Run CLUSTER MEET with the node's new address. The other nodes learn the address by gossip.
        if: living
        on: living
        run: CLUSTER MEET {host} {port}
      - text: If the other nodes have new addresses too, run CLUSTER MEET once for each of them. Set PEER_IP and
          PEER_PORT to that node's new address and client port.
        if: not living
        run: CLUSTER MEET {PEER_IP} {PEER_PORT}
      - text: Give the nodes stable addresses, so that they find each other after a restart.
cases:
  noaddr:
    title: Some nodes have no address for a running cluster member
    basis: observation
    subjects: [node]
    confirm: 2s
    sql: |
      -- A node flags a peer as noaddr when a different node ID responds at the peer's address.
      -- The node then stops connecting to the peer.
      SELECT n.node AS node, n.host AS host, n.port AS port, SUM(v.observers) AS observers,
        IIF(n.slots_owned > 0, NULL, 'none') AS client_effect
      FROM node_view AS v
      JOIN node AS n ON n.id = v.subject_id AND n.known_nodes > 1
      -- CLUSTER MEET clears the noaddr flag permanently only if the node announces its correct address.
      JOIN address_claim AS c ON c.own = 1 AND c.address = n.node
      WHERE v.health = 'noaddr'
        AND NOT EXISTS (SELECT 1 FROM address_claim AS o WHERE o.address = n.node AND o.id <> n.id)
      GROUP BY n.node
    message: '{observers:plural(node has|nodes have)} no address for {node:node} (flagged "noaddr" in CLUSTER NODES)'
    impact: If the node owns slots, requests for those slots are redirected to an empty address. The node also can't
      send or receive failover votes.
    evidence: [{ source: "CLUSTER NODES of {observers:plural(other node)}", text: ":0@0 noaddr" }]
    fix:
      - { title: "reconnect {node} to the cluster", risk: safe, procedure: meet-node }
      - advice:
          - text: Reconnect the node with CLUSTER MEET. The command has no effect on peers that already know the node's
              address.
            on: all.servers
            run: CLUSTER MEET {host} {port}
