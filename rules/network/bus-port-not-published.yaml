title: A node announces an external address but does not publish its bus port
severity: warning
basis: observation
applies: ">=4.0"
key: [node]
subjects: [node]
sql: |
  SELECT c.node AS node, c.published_at AS place, c.port AS port, c.bus_port AS bus_port
  FROM container AS c
  WHERE c.announces = 'outside' AND c.bus_published = 0 AND c.cluster_enabled = 1
message: "{place}: {node:node} publishes port {port}, but not its bus port {bus_port}"
impact: "If the announced address belongs to the container's host, the other nodes can't reach the bus port and the
  cluster does not form."
explain: |
  Nodes connect to each other at the address that they announce, on the bus port: the client port + 10000, or
  cluster-port. If only the client port is published there, redis-cli --cluster create waits indefinitely for the nodes
  to join.
evidence: [{ source: "{place}", text: "port {port} is published, {bus_port} is not" }]
falsepositives: ["The announced address leads straight to the container."]
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/"]
fix:
  - advice:
      - text: Publish port {bus_port} too, and allow only the other nodes to reach it. If the published port has another
          number, set cluster-announce-bus-port to that number.
