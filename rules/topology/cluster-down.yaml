title: Nodes reject requests with CLUSTERDOWN
severity: critical
basis: observation
client_effect: cluster_down
for: cluster
key: []
subjects: [node]
confirm: 3s
fallback: true
sql: |
  SELECT MIN(c.node) AS node, COUNT(*) AS nodes, MAX(c.slots_assigned) AS assigned
  FROM cluster_info AS c
  JOIN node AS n ON n.node = c.node AND n.origin = 'observed'
  -- Skip nodes that have not joined a cluster and own no slots, because clients are never redirected to these nodes.
  WHERE c.state = 'fail' AND (c.slots_assigned > 0
    OR c.known_nodes > 1 AND c.node IN (SELECT m.node FROM member AS m WHERE m.observers > 0))
  HAVING COUNT(*) > 0
message: "{nodes:plural(node rejects|nodes reject)} requests with CLUSTERDOWN"
impact: "Writes fail on the affected nodes. Reads fail too, unless cluster-allow-reads-when-down is enabled."
explain: |
  A node refuses every command with a key while its cluster_state is fail. This finding appears only if no other error
  explains the state, so that a cluster that is down is never reported as healthy.
  To check manually: CLUSTER INFO on each node.
symptom: true
symptom_of: [slot_owners, bus]
evidence:
  - { source: "{node:node} CLUSTER INFO", text: "cluster_state:fail, cluster_slots_assigned:{assigned}" }
falsepositives:
  - "The cluster is currently being created manually."
references: ["https://redis.io/docs/latest/commands/cluster-info/"]
fix:
  - advice:
      - text: Check which masters the node knows and which slots they own.
        run: CLUSTER NODES
