title: The node timeout differs on one node
severity: error
fix_kind: choice
applies: ">=3.0"
for: cluster
key: [node]
subjects: [node]
sql: |
  SELECT d.node AS node, CAST(d.value AS INTEGER) AS timeout_ms, CAST(d.usual AS INTEGER) AS usual_ms,
    d.nodes_usual AS nodes
  FROM config_drift AS d
  WHERE d.name = 'cluster-node-timeout'
message: >-
  {node:node} waits {timeout_ms:number} ms before it suspects a node, {nodes:plural(node waits|nodes wait)}
  {usual_ms:number} ms
impact: "this node suspects healthy nodes, or fails to report dead ones, and failovers start early or late"
explain: |
  cluster-node-timeout is how long a node may stay silent before the others suspect it. A master is marked fail when
  most masters suspect it within a window of twice that time, and a replica stands for election when its data is not
  older than a multiple of it. All these windows are counted with each node's own value, so they only fit together if it
  is the same everywhere. A node with a much smaller value suspects nodes during every pause of theirs. A node with a
  much larger one withholds its vote, and a shard stays down longer than necessary. The value is not gossiped: each node
  has its own, from its own file. By hand: CONFIG GET cluster-node-timeout on each.
breaks: [saved_settings]
evidence: [{ node: node, config: cluster-node-timeout }]
falsepositives: ["The value is being changed node by node right now."]
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
  - "src/cluster.c (cluster_legacy.c from 7.2 on)"
fix:
  - title: "set {node} to the same timeout as the others"
    risk: safe
    on: node
    run: [CONFIG, SET, cluster-node-timeout, "{usual_ms}"]
    undo: [CONFIG, SET, cluster-node-timeout, "{timeout_ms}"]
    check: { gone_within: 5s }
  - { title: "persist the change on {node}", risk: safe, on: node, run: [CONFIG, REWRITE] }
tests:
  - name: one of three
    given:
      config_drift:
        - { node: "h:2", name: cluster-node-timeout, value: "15000", usual: "5000", nodes_usual: 2, nodes: 3 }
    expect: [{ node: "h:2", timeout_ms: 15000, usual_ms: 5000, nodes: 2 }]
  - name: another setting
    given:
      config_drift: [{ node: "h:2", name: cluster-migration-barrier, value: "2", usual: "1", nodes_usual: 2, nodes: 3 }]
    expect: []
