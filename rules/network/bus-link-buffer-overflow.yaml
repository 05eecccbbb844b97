title: A node dropped cluster bus links because their buffers were full
severity: warning
applies: ">=7.0"
key: [node]
subjects: [node]
optional: [server_log]
sql: |
  SELECT c.node AS node, c.total AS dropped, IIF(c.trend = 'past', 'notice', NULL) AS severity
  FROM counter AS c
  -- The counter is read only once, so on a server with a long uptime only the log shows that the overflows have ended.
  WHERE c.name = 'bus_link_overflows'
    AND (c.trend <> 'past' OR NOT EXISTS (SELECT 1 FROM server_log AS l WHERE l.node = c.node))
message: >-
  {node:node} has dropped cluster bus links {dropped} times because cluster-link-sendbuf-limit was exceeded. The usual
  cause is large PUBLISH messages
impact: "Each dropped link disconnects two nodes, which may cause an unnecessary failover."
explain: |
  cluster-link-sendbuf-limit (7.0+) limits the data queued for each peer. A link that exceeds it is closed and reopened.
  The cause is nearly always PUBLISH: without sharded channels every message goes to every node.
  To check manually: CLUSTER INFO shows total_cluster_links_buffer_limit_exceeded, and CLUSTER LINKS shows the buffer
  sizes.
evidence:
  - { source: "{node:node} CLUSTER INFO", text: "total_cluster_links_buffer_limit_exceeded:{dropped}" }
  - { node: node, config: cluster-link-sendbuf-limit }
falsepositives:
  - "The counter is cumulative since startup, so the drops may be old."
references: ["redis/redis#10863", "redis/redis#14310"]
fix:
  - advice:
      - text: Find the link with the largest send buffer, and check the load and the network of the node at its other
          end.
        run: CLUSTER LINKS
      - text: Use sharded channels (SPUBLISH, SSUBSCRIBE) for heavy Pub/Sub traffic. Keep messages well below
          cluster-link-sendbuf-limit, or raise that limit.
