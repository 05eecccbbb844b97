title: A healthy node is still marked as failed by other nodes
severity: warning
basis: observation
fix_kind: repair
for: cluster
key: [node]
subjects: [node]
confirm: 2s
sql: |
  SELECT m.node AS node, m.id AS id, m.fail_votes AS fail_votes, m.observers AS observers,
    n.uptime_seconds AS uptime_seconds, n.host AS host, n.port AS port,
    -- From 7.2 on, gossip spreads a CLUSTER FORGET to all nodes.
    n.version_num >= 70200 AS spreads_forget,
    (SELECT MIN(b.observer) FROM blind_spot AS b WHERE b.node = m.node AND b.health = 'fail') AS observer
  FROM member AS m
  JOIN node AS n ON n.node = m.node AND n.id = m.id AND n.state = 'answered'
  JOIN probe AS p ON p.kind = 'bus-port' AND p.node = m.node AND p.result = 'open'
  WHERE m.fail_votes > 0
    -- Skip masters with slots, because the cluster deliberately keeps their FAIL flag for twice cluster-node-timeout.
    AND m.slot_count = 0
    AND n.uptime_seconds * 1000 > n.node_timeout_ms * 2
    AND NOT EXISTS (SELECT 1 FROM blind_spot AS b WHERE b.observer = m.node)
    AND NOT EXISTS (SELECT 1 FROM bus_silence AS s WHERE s.node = m.node)
message: "{node:node} responds and is connected to all nodes, but is still marked as failed by
  {fail_votes:plural(node)}"
impact: "Nodes that still mark this node as failed do not count it as a replica and do not direct reads to it."
explain: |
  The FAIL flag is normally cleared as soon as the node replies to a ping. Here the flag remains, although the node
  responds, its bus port is open and all its links work. This happens with old versions, or when the flag arrives by
  gossip after the node has recovered.
  To check manually: CLUSTER NODES on another node shows fail for this node, although the node replies to PING.
symptom_of: [bus]
evidence:
  - { source: "CLUSTER NODES of the other nodes",
      text: "{fail_votes} of {observers} mark it as failed, for example {observer}" }
  - { source: "{node:node}", text: "responds, and has a link to every node" }
falsepositives:
  - "The node came back a moment ago."
  - "The node is a master with slots. The FAIL flag is then kept for twice the node timeout to allow a failover."
  - "The node's bus port is blocked. See bus-port-blocked."
references:
  - "redis/redis#8057"
  - "redis/redis#6205"
  - "redis/redis#2875"
fix:
  - title: "run CLUSTER FORGET and CLUSTER MEET on each node that has the stale FAIL flag"
    risk: safe
    procedure: meet-again
  - advice:
      - text: Make {observer} remove the node that is wrongly marked as failed, then add that node again.
        if: not spreads_forget
        on: observer
        run: CLUSTER FORGET {id}
      - if: not spreads_forget
        on: observer
        run: CLUSTER MEET {host} {port} {node.bus_port}
      - text: Scan again after 70 seconds. If {observer} still shows the FAIL flag, restart it.
        on: observer
        server: restart
        optional: true
