title: One node receives a disproportionate share of the requests
severity: warning
basis: observation
for: cluster
key: [node]
subjects: [node]
confirm: 2s
parameters:
  rate: { default: 1000, unit: requests/s, meaning: "minimum request rate of a hot node" }
sql: |
  WITH load AS (
    SELECT s.master AS node, s.slot_count AS slots, r.per_second AS rate, SUM(r.per_second) OVER () AS total
    FROM shard AS s JOIN rate AS r ON r.node = s.master AND r.name = 'total_commands_processed'
  )
  SELECT l.node AS node, CAST(l.rate AS INTEGER) AS rate, CAST(l.rate * 100 / l.total AS INTEGER) AS percent,
    l.slots * 100 / 16384 AS slot_percent
  FROM load AS l
  WHERE l.rate >= :rate AND l.slots <= 8192
    -- The node has at least two thirds of the requests, and either 90% or twice its share of the slots.
    AND l.rate * 3 >= l.total * 2 AND l.rate > l.total * MIN(0.9, l.slots / 8192.0)
message: "{node:node} receives {percent}% of the requests to masters but owns only {slot_percent}% of the slots"
impact: "The node can limit the throughput of the cluster. If a hot key or hash tag causes the load, adding nodes will
  not help."
explain: |
  Keys spread evenly over slots, and so do requests, unless most requests access the same key or the same hash tag. Load
  is also uneven if all clients send keyless commands to one seed node, or if one node owns more slots than the others.
symptom_of: [balance]
evidence:
  - { source: "{node:node} INFO stats", text: "{rate:number} commands per second" }
falsepositives:
  - "A bulk load or benchmark against one node."
  - "An application with few keys, such as one queue, on a node that has capacity to spare."
  - >-
    Nodes that normally get little traffic, such as replicas. The second busiest node must also have far fewer requests.
  - "A capture taken on this node, which misses the requests to other nodes."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/"
fix:
  - advice:
      - text: Find the hot keys.
        rcdoctor: keys {node} --hot
      - text: Check which commands dominate. Clients can spread keyless commands, such as PUBLISH, over all nodes.
        run: INFO commandstats
      - text: >-
          Cache a hot key in the clients, read it from replicas, or split it. If many keys share a hash tag, use more
          specific tags.
cases:
  capture:
    basis: observation
    parameters:
      requests: { default: 1000, unit: requests, meaning: minimum number of requests in the capture }
      rate: { default: 1000, unit: requests/s, meaning: "minimum request rate of a hot node" }
    sql: |
      SELECT n.node AS node, n.requests AS requests, n.requests * 100 / t.total AS percent, t.nodes AS nodes
      FROM (SELECT node, SUM(reads + writes) AS requests FROM traffic_slot GROUP BY node) AS n
      JOIN (SELECT SUM(reads + writes) AS total, COUNT(DISTINCT node) AS nodes FROM traffic_slot) AS t
      WHERE t.nodes >= 3 AND t.total >= :requests AND n.requests * t.nodes >= t.total * 2
        AND n.requests >= :rate * COALESCE((SELECT MAX(c.last_s) FROM traffic_command AS c), 0)
        -- Idle replicas lower the average load, which can make an ordinary node look hot.
        -- A hot node must therefore also receive at least 1.5 times as many requests as any other node.
        AND NOT EXISTS (
          SELECT 1 FROM traffic_slot AS o
          WHERE o.node <> n.node GROUP BY o.node HAVING SUM(o.reads + o.writes) * 3 > n.requests * 2
        )
    message: "{node:node} receives {percent}% of the captured key requests sent to {nodes:plural(node)}"
    evidence:
      - { source: "{node:node}", text: "{requests:plural(request)}, {percent}% of the total" }
    fix:
      - advice:
          - text: Look for hot keys first, because rebalancing would only move a hot key to another node.
            rcdoctor: keys {node} --hot
          - text: Check whether the node owns more slots than the other masters, and rebalance the cluster if so.
            rcdoctor: status {node}
