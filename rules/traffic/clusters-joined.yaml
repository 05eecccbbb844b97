title: Two clusters were merged
severity: critical
applies: ">=3.0"
key: [node, other]
subjects: []
sql: |
  SELECT e.node AS node, e.subject AS other, MIN(e.frame) AS frame, MIN(e.at) AS at, MIN(e.stream) AS stream,
    a.slot_count AS slot_count, b.slot_count AS other_slot_count
  FROM traffic_event AS e
  JOIN bus_node AS a ON a.node = e.node
  JOIN bus_node AS b ON b.node = e.subject
  WHERE e.kind = 'clusters_joined'
    -- Members without slots bring nothing that the others could lose.
    AND EXISTS (SELECT 1 FROM bus_node AS o WHERE o.cluster = a.cluster AND o.role = 'master' AND o.slot_count > 0)
  GROUP BY e.node, e.subject
  UNION ALL
  -- The other cluster is not in the capture: after the MEET a master follows the stranger, though nobody changed slots or roles.
  SELECT m.node, m.target, MIN(m.frame), MIN(m.at), MIN(m.stream), 0, b.slot_count
  FROM bus_node AS b
  JOIN traffic_event AS e ON e.kind = 'demoted' AND e.subject = b.node
  LEFT JOIN traffic_action AS m ON m.command = 'CLUSTER MEET' AND m.target = b.node AND m.frame < e.frame AND m.at < b.first_at
  LEFT JOIN traffic_action AS o ON o.command IN ('CLUSTER REPLICATE', 'CLUSTER SETSLOT', 'CLUSTER FAILOVER')
  WHERE m.node IS NOT NULL AND o.node IS NULL AND b.slot_count > 0
  GROUP BY m.node, m.target
message: "{node:node} of one cluster met {other:node} of another in frame {frame}: they are one cluster now"
impact: "slots that both had belong to one side from now on; the keys of the other side can't be reached, and its masters may become replicas"
explain: |
  Both had members of their own that spoke to each other before the MEET. Cluster members tell each other about every node they know,
  so one connection is enough to merge two clusters; for each slot the higher config epoch wins. It happens when an
  address is reused: a node of a cluster that was thought gone comes up at it, or an operator mistypes a port.
explains:
  - traffic/bus-update
  - traffic/slot-claimed-twice
  - traffic/epoch-collision
  - traffic/epoch-lag
  - traffic/moved-loop
  - traffic/clusterdown
  - traffic/cluster-state-down
  - traffic/slots-uncovered
evidence:
  - { source: "{node:node} and {other:node}, {at}", text: "MEET and its answer: frame {frame}, tcp.stream eq {stream}" }
falsepositives:
  - "A new node that is met: it belongs to no cluster."
  - "Two clusters that share a network: they speak to their own members only."
references:
  - "redis/redis#7287"
fix:
  - advice: |
      Stop writes, and see who serves which slots. Masters that lost theirs follow the other side by now, and hold its data instead of their own:
        redis-cli -u redis://{node} CLUSTER NODES
      Only if no node has changed its role or lost slots, make each side forget all nodes of the other within a minute (CLUSTER FORGET). Otherwise FORGET
      alone leaves both broken. Take the losing side out first, on each of its nodes; this empties them:
        CLUSTER RESET HARD
      Within a minute, on each node of the side that serves the slots, for each id of the losing side:
        CLUSTER FORGET ID
      Then recreate the lost cluster, and load its data from the backup:
        redis-cli --cluster create HOST:PORT HOST:PORT HOST:PORT
tests:
  - name: two clusters with slots
    given:
      traffic_event: [{ kind: clusters_joined, node: "10.0.0.1:7001", subject: "10.0.0.5:7001", frame: 40, at: "2026-11-26T02:00:00Z", stream: 3 }]
      bus_node:
        - { node: "10.0.0.1:7001", cluster: 1, role: master, slot_count: 8192 }
        - { node: "10.0.0.5:7001", cluster: 1, role: replica, slot_count: 0 }
    expect: [{ node: "10.0.0.1:7001", other: "10.0.0.5:7001", frame: 40, slot_count: 8192, other_slot_count: 0 }]
  - name: nodes that have no slots, and another cluster that has
    given:
      traffic_event: [{ kind: clusters_joined, node: "10.0.0.1:7001", subject: "10.0.0.5:7001", frame: 40, stream: 3 }]
      bus_node:
        - { node: "10.0.0.1:7001", cluster: 1, role: master, slot_count: 0 }
        - { node: "10.0.0.5:7001", cluster: 1, role: replica, slot_count: 8192 }
        - { node: "10.0.0.9:7001", cluster: 2, role: master, slot_count: 8192 }
    expect: []
  - name: a new node is met
    given:
      traffic_event: [{ kind: meet, node: "10.0.0.1:7001", subject: "10.0.0.5:7001", frame: 40, stream: 3 }]
      bus_node:
        - { node: "10.0.0.1:7001", cluster: 1, role: master, slot_count: 8192 }
        - { node: "10.0.0.5:7001", cluster: 1, role: master, slot_count: 0 }
    expect: []
