title: Nodes use incompatible bus protocol versions
severity: critical
basis: observation
key: [scope]
subjects: []
sql: |
  SELECT 'cluster' AS scope, SUM(b.bus_version = 0) AS old, SUM(b.bus_version = 1) AS new,
    MIN(IIF(b.bus_version = 0, b.node, NULL)) AS node, MIN(b.last_frame) AS frame
  FROM bus_node AS b
  GROUP BY b.cluster
  HAVING SUM(b.bus_version = 0) > 0 AND SUM(b.bus_version = 1) > 0
message: >-
  {node:node} uses version 0 of the cluster bus protocol ({old:plural(node)} affected), while
  {new:plural(other node uses|other nodes use)} version 1
impact: "Nodes with different protocol versions drop each other's messages and can't form one cluster."
explain: |
  Redis 3.0 and 3.2 write version 0 in the message header, while 4.0 and later write version 1. A node silently drops
  messages of the other version. A rolling upgrade from 3.2 to 4.0 is therefore not possible. MEET gets no reply, and
  existing members mark each other as failed.
breaks: [bus]
explains: [operations/mixed-versions]
evidence: [{ source: "the bus", text: "headers of version 0 from {old:plural(node)}, {node}, frame {frame}" }]
falsepositives: ["A node of a separate, older cluster that still contacts an address which has been reused."]
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/upgrade/"]
fix:
  - advice:
      - text: Create a separate cluster on the new version, and migrate the data to it. A rolling upgrade from 3.x is
          not possible.
