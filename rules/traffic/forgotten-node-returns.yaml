title: A node that was removed with CLUSTER FORGET is still active
severity: warning
basis: observation
key: [node]
subjects: { node: node, forgetter: about }
parameters:
  seconds: { default: 60, unit: "s", meaning: "duration of the ban after CLUSTER FORGET" }
sql: |
  SELECT b.node AS node, b.id AS id, e.node AS forgetter, e.frame AS frame, b.last_frame AS last_frame,
    CAST(b.last_s - e.seconds AS INTEGER) AS seconds
  FROM traffic_event AS e
  JOIN bus_node AS b ON b.node = e.subject
  WHERE e.kind = 'forgotten' AND b.last_s - e.seconds >= :seconds
message: "{node:node} still sends cluster bus messages {seconds:duration} after it was removed with CLUSTER FORGET on
  {forgetter:node} (frame {frame})"
impact: "CLUSTER FORGET bans a node for only one minute. After that, the removed node may rejoin the cluster."
evidence:
  - { source: "{forgetter:node}", text: "CLUSTER FORGET propagated: frame {frame}" }
  - { source: "{node:node}", text: "its last message: frame {last_frame}" }
explain: |
  CLUSTER FORGET removes a node from the node table and bans it for one minute (Valkey: cluster-blacklist-ttl). If the
  removed node is still running, it keeps pinging the other nodes, and gossip adds it again when the ban expires. In
  Valkey 8.1 the node can rejoin by itself. To remove a node permanently, stop it or run CLUSTER RESET on it, and then
  run CLUSTER FORGET on all other nodes.
falsepositives:
  - "The node was added again on purpose."
references:
  - "valkey-io/valkey#2788"
  - "valkey-io/valkey#4090"
  - "redis/redis#3948"
  - "https://redis.io/docs/latest/commands/cluster-forget/"
fix:
  - advice:
      - text: If the node was added again on purpose, no action is needed. Otherwise, stop it once the cluster can run
          without it.
        server: stop
        optional: true
      - text: Once the node has stopped, review the plan for removing it from the cluster.
        rcdoctor: fix {forgetter} --gone {node}
