title: A node has a different cluster-node-timeout from the other nodes
severity: error
fix_kind: choice
for: cluster
key: [node]
subjects: [node]
sql: |
  SELECT d.node AS node, CAST(d.value AS INTEGER) AS timeout_ms, CAST(d.usual AS INTEGER) AS usual_ms,
    d.nodes_usual AS nodes, d.name AS name, d.value AS value, d.usual AS usual
  FROM config_drift AS d
  WHERE d.name = 'cluster-node-timeout'
message: >-
  cluster-node-timeout is {timeout_ms:number} ms on {node:node}, but {nodes:plural(other node uses|other nodes use)}
  {usual_ms:number} ms
impact: "The node marks healthy nodes PFAIL or is slow to report failed nodes, so failovers may start too early or too
  late."
explain: |
  cluster-node-timeout is how long a node may be unresponsive before other nodes mark it PFAIL. A master is marked FAIL
  when most masters report it within a window of twice that time, and a replica starts an election when its data is not
  older than a multiple of the timeout. All these windows are calculated from each node's own value, so they are
  consistent only if the value is the same everywhere. A node with a much smaller value marks other nodes PFAIL whenever
  they pause. A node with a much larger value reports failures late, and a shard stays down longer than necessary. The
  value is not propagated by gossip. Each node reads it from its own config file.
  To check manually: CONFIG GET cluster-node-timeout on each node.
breaks: [saved_settings]
evidence: [{ node: node, config: cluster-node-timeout }]
falsepositives: ["The value is being changed node by node right now."]
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
  - "src/cluster.c (cluster_legacy.c from 7.2 on)"
fix:
  - title: "set cluster-node-timeout on {node} to match the other nodes"
    risk: disruptive
    procedure: align-setting
