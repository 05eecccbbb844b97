title: PUBLISH messages flood the cluster bus
severity: warning
basis: observation
applies: ">=4.0"
key: [node]
subjects: [node]
confirm: 2s
sql: |
  SELECT i.node AS node, i.publish_sent AS publish_sent, i.messages_sent AS messages_sent,
    CAST(c.per_second * (i.known_nodes - 1) AS INTEGER) AS per_second,
    IIF(c.trend = 'unmeasured', 'average', '') AS period
  FROM counter AS c
  JOIN cluster_info AS i ON i.node = c.node
  -- Each PUBLISH is sent to all other nodes. A thousand such messages per second take about 2 MB/s.
  WHERE c.name = 'publish_calls' AND c.per_second * (i.known_nodes - 1) > 1000 AND i.publish_sent > 100000
message: "{node:node} sends {per_second:number} PUBLISH messages per second{period} over the cluster bus"
words:
  period: { average: " on average since startup" }
impact: "Every node must process each of these messages, so adding nodes increases the load. If a link falls behind,
  pings wait behind the messages."
explain: |
  Plain PUBLISH in a cluster is sent to every node, subscribed or not, with a header of 2.2 kB each time (16 bytes since
  Valkey 8). A cluster of 50 nodes turns 1000 messages a second into 49,000, on a bus that is designed for pings and
  votes. A link whose queue exceeds cluster-link-sendbuf-limit (7.0+) is closed, and the queued messages are lost.
  To check manually: see how fast cluster_stats_messages_publish_sent in CLUSTER INFO increases. CLUSTER LINKS shows the
  queue of each link.
evidence:
  - { source: "{node:node} CLUSTER INFO", text: "{publish_sent} of {messages_sent} messages sent" }
falsepositives:
  - "A burst of messages that lasts for the few seconds of the scan."
references:
  - "redis/redis#2672"
  - "redis/redis#12196"
  - "valkey-io/valkey#546"
  - "https://redis.io/docs/latest/develop/interact/pubsub/"
fix:
  - advice:
      - text: Use SPUBLISH and SSUBSCRIBE (7.0+) instead of PUBLISH and SUBSCRIBE, so that messages stay within one
          shard. If that is not possible, publish less data or move Pub/Sub to separate servers.
cases:
  capture:
    basis: observation
    parameters:
      percent: { default: 80, unit: "%", meaning: "percentage of cluster bus bytes at which PUBLISH traffic is reported"
        }
    sql: |
      SELECT m.sender AS node, SUM(m.bytes) AS bytes, SUM(m.count) AS count,
        SUM(m.bytes) * 100 / t.bytes AS percent, MIN(m.first_frame) AS first_frame,
        SUM(m.bytes) * 100 / t.bytes AS share_percent
      FROM bus_message AS m
      JOIN (SELECT SUM(bytes) AS bytes FROM bus_message) AS t
      WHERE m.type IN ('PUBLISH', 'PUBLISHSHARD')
      GROUP BY m.sender
      HAVING SUM(m.bytes) * 100 >= t.bytes * :percent AND (SUM(m.count) >= 200 OR SUM(m.bytes) >= 4194304)
    message: "Pub/Sub messages from {node:node} make up {percent}% of the captured bytes on the cluster bus
      ({count:plural(message)}, {bytes:bytes})"
    evidence:
      - { source: "{node:node}", text: "{count:plural(message)} with {bytes:bytes}: first in frame {first_frame}" }
    breaks: [speed]
    may_cause: [bus, network/packet-loss, traffic/big-request]
  overflow:
    title: A node dropped cluster bus links because their buffers were full
    basis: observation
    optional: [server_log]
    sql: |
      SELECT c.node AS node, c.total AS dropped, IIF(c.trend = 'past', 'notice', NULL) AS severity
      FROM counter AS c
      -- The counter is read only once, so after a long uptime only the log shows that the overflows have ended.
      WHERE c.name = 'bus_link_overflows'
        AND (c.trend <> 'past' OR NOT EXISTS (SELECT 1 FROM server_log AS l WHERE l.node = c.node))
    message: "{node:node} has dropped cluster bus links {dropped:plural(time)} since its start, because
      cluster-link-sendbuf-limit was exceeded"
    impact: "The messages that were queued on these links, usually PUBLISH messages, were not delivered."
    evidence:
      - { source: "{node:node} CLUSTER INFO", text: "total_cluster_links_buffer_limit_exceeded:{dropped}" }
      - { node: node, config: cluster-link-sendbuf-limit }
