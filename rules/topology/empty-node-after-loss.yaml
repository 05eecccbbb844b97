title: A node is unreachable, and an empty node has started at another address
severity: warning
basis: observation
fix_kind: repair
for: cluster
key: [node]
subjects: { node: node, gone: node }
confirm: 2s
sql: |
  SELECT n.node AS node, n.uptime_seconds AS uptime_seconds, m.node AS gone, m.id AS old_id, m.role AS role,
    m.slot_count AS slot_count, MIN(s.pong_age_ms) / 1000 AS silent_seconds, s.observer AS living
  FROM node AS n
  JOIN bus_silence AS s ON s.pong_age_ms > (n.uptime_seconds - 1) * 1000
  JOIN member AS m ON m.node = s.node
  JOIN node AS g ON g.node = m.node AND is_connect_failure(g.state)
  WHERE n.known_nodes = 1 AND n.slots_owned = 0
    -- If the node's previous ID is known, for example from its pod, the rule node-identity-lost
    -- reports the node instead.
    AND COALESCE(n.id, '') NOT IN (SELECT COALESCE(o.new_id, o.id) FROM ghost_member AS o)
  GROUP BY n.node
message: "{node:node} started as an empty node after {gone:node} stopped responding. It is either a replacement, or the
  same server at a new address without its nodes.conf"
impact: "The cluster still lists the old node ID {old_id} and will not add the new node automatically."
explain: |
  The other nodes recognize a node by the ID in its nodes.conf, regardless of its address. A container or pod without a
  persistent volume comes back with a new ID, a new address and no data. The cluster then has a failed member, while the
  new node runs outside the cluster. rcdoctor sees the new node only if you also specify it as a target.
explains: [topology/isolated-node]
evidence:
  - { source: "{living} CLUSTER NODES", text: "{gone}, {role}: no pong for {silent_seconds:duration}" }
  - { source: "{node:node} INFO, CLUSTER INFO", text: "started {uptime_seconds:duration} ago, cluster_known_nodes:1" }
falsepositives:
  - "A spare that was started to replace the member, and has not joined yet."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - title: "restart or replace the nodes that are down, using the most recent data"
    risk: disruptive
    procedure: recover-nodes
  - advice:
      - text: Look for the old nodes.conf and data files, for example on an unmounted volume. The server gets its
          identity and its keys back if it starts with them. Keep a copy of these files, because the empty server
          overwrites them if they reach its directory while it runs.
      - text: If the old data is permanently lost, review the plan for replacing the unreachable node.
        rcdoctor: fix {living} {node} --gone {gone}
      - text: Keep the data directory on persistent storage from now on.
