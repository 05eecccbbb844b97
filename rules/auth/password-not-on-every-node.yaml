title: A node has no password while the others have one
severity: warning
basis: observation
fix_kind: repair
blocks: [promotion]
proved_by_files: true
obstacles: [locked_out]
key: [node]
subjects: [node, master]
optional: [sentinel_master, sentinel_monitor]
sql: |
  WITH monitored AS (
    SELECT s.master AS master FROM sentinel_master AS s UNION SELECT s.master FROM sentinel_monitor AS s
  )
  SELECT m.node AS node, m.master AS master, m.role AS role,
    -- Different password settings break clients that are redirected between servers. Plain replication
    -- redirects no clients.
    IIF(n.cluster_enabled = 0 AND COALESCE(m.master, m.node) NOT IN monitored, NULL, 'error') AS severity
  FROM member AS m
  JOIN node AS n ON n.node = m.node
  JOIN authentication AS a ON a.target = m.node AND a.purpose = 'client' AND a.variant = 'running'
  WHERE a.result = 'no_password_wanted'
message: "{node:node} accepts clients without a password, unlike the other nodes"
impact: >-
  Anyone can use the node without a password, and clients that do send a password get an error. Nodes that have
  masterauth set cannot replicate from this node.
explain: |
  CONFIG SET requirepass changes one node, not the cluster. If the password was set only on the masters, anyone who can
  reach the replicas can read the data and run commands. The missing password also breaks the next failover. A node
  without a password replies to AUTH with an error ("AUTH called without any password configured"), and a replica that
  receives this error aborts the handshake. When this node is promoted, the nodes that have a masterauth cannot
  replicate from it, and clients that authenticate to every node fail on its slots.
  To check manually: redis-cli without a password gets PONG on this node and NOAUTH on the other nodes.
breaks: [saved_passwords]
evidence:
  - { source: "{node:node}", text: "the default user needs no password" }
  - { node: node, config: masterauth }
falsepositives:
  - "No node has a password."
  - "Most masters have no password but one node does. That node is reported by password-differs-between-nodes."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/security/"
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
  - "src/replication.c"
fix:
  - title: "set the same passwords on all nodes (masterauth, then requirepass), and persist them"
    risk: disruptive
    procedure: align-passwords
