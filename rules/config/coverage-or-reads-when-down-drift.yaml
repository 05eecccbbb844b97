title: Nodes have different settings for serving requests when slots are down
severity: notice
fix_kind: choice
applies: ">=3.2"
for: cluster
key: [node, name]
subjects: [node]
sql: |
  SELECT d.node AS node, d.name AS name, d.value AS value, d.usual AS usual, d.nodes_usual AS nodes_usual,
    d.nodes AS nodes
  FROM config_drift AS d
  WHERE d.name IN ('cluster-require-full-coverage', 'cluster-allow-reads-when-down',
    'cluster-allow-pubsubshard-when-down')
message: '{name} is set to "{value}" on {node:node}, but to "{usual}" on {nodes_usual:plural(other node)}'
impact: "When a shard fails, some nodes keep serving requests while others reject them."
explain: |
  cluster-require-full-coverage decides whether a node refuses all commands when any slot is down;
  cluster-allow-reads-when-down and cluster-allow-pubsubshard-when-down relax that for reads and for sharded channels.
  Each node uses its own value. While the cluster is healthy the difference is invisible; in an outage the reply to the
  same command depends on the node that gets it.
breaks: [saved_settings]
evidence: [{ node: node, config: "{name}" }]
falsepositives: ["The setting is being changed node by node right now."]
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/"]
fix:
  - title: "change the setting on {node} to match the other nodes"
    risk: safe
    on: node
    run: [CONFIG, SET, "{name}", "{usual}"]
    undo: [CONFIG, SET, "{name}", "{value}"]
    check: { gone_within: 5s }
  - { title: "persist the change on {node}", risk: safe, on: node, run: [CONFIG, REWRITE] }
