title: One node gets most of the requests
severity: warning
applies: ">=3.0"
key: [node]
subjects: [node]
parameters:
  requests: { default: 1000, unit: "requests", meaning: "fewer of them say nothing about a share" }
  rate: { default: 1000, unit: "requests/s", meaning: "what burdens no node, whatever its share" }
sql: |
  SELECT n.node AS node, n.requests AS requests, n.requests * 100 / t.total AS percent, t.nodes AS nodes
  FROM (SELECT node, SUM(reads + writes) AS requests FROM traffic_slot GROUP BY node) AS n
  JOIN (SELECT SUM(reads + writes) AS total, COUNT(DISTINCT node) AS nodes FROM traffic_slot) AS t
  WHERE t.nodes >= 3 AND t.total >= :requests AND n.requests * t.nodes >= t.total * 2
    AND n.requests >= :rate * COALESCE((SELECT MAX(c.last_s) FROM traffic_command AS c), 0)
    -- Replicas that are read now and then, and a master that had its slots for a while, make the fair share look small.
    AND NOT EXISTS (
      SELECT 1 FROM traffic_slot AS o WHERE o.node <> n.node GROUP BY o.node HAVING SUM(o.reads + o.writes) * 3 > n.requests * 2
    )
message: "{node:node} gets {percent} % of the requests with a key, as one of {nodes:plural(node)}"
impact: "it is busy while the others are idle; the cluster is only as fast as this node"
explain: |
  Requests are spread by slots. If one node gets more than twice its share, it has more slots than the others, or the slots with the hot
  keys.
explains: []
evidence:
  - { source: "{node:node}", text: "{requests:plural(request)}, {percent} % of all" }
falsepositives:
  - "Nodes that serve little by their nature, such as replicas: the second busiest must have much less, too."
  - "A capture taken on this node does not see the others' requests: then fewer nodes are seen."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/"
fix:
  - advice: |
      Spread the slots evenly, and look for hot keys first, since they move with their slots:
        redis-cli --cluster rebalance {node}
tests:
  - name: two thirds
    given:
      traffic_slot: [{ node: "10.0.0.1:7001", slot: 5, reads: 500, writes: 500 }, { node: "10.0.0.2:7001", slot: 6, reads: 250, writes: 0 }, { node: "10.0.0.3:7001", slot: 7, reads: 0, writes: 250 }]
    expect: [{ node: "10.0.0.1:7001", requests: 1000, percent: 66, nodes: 3 }]
  - name: two thirds of next to nothing
    given:
      traffic_slot: [{ node: "10.0.0.1:7001", slot: 5, reads: 500, writes: 500 }, { node: "10.0.0.2:7001", slot: 6, reads: 250, writes: 0 }, { node: "10.0.0.3:7001", slot: 7, reads: 0, writes: 250 }]
      traffic_command: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, calls: 1000, last_s: 10.0 }]
    expect: []
  - name: evenly
    given:
      traffic_slot: [{ node: "10.0.0.1:7001", slot: 5, reads: 500, writes: 400 }, { node: "10.0.0.2:7001", slot: 6, reads: 450, writes: 0 }, { node: "10.0.0.3:7001", slot: 7, reads: 0, writes: 450 }]
    expect: []
  - name: few requests
    given:
      traffic_slot: [{ node: "10.0.0.1:7001", slot: 5, reads: 900, writes: 0 }, { node: "10.0.0.2:7001", slot: 6, reads: 50, writes: 0 }, { node: "10.0.0.3:7001", slot: 7, reads: 0, writes: 49 }]
    expect: []
  - name: two nodes only
    given:
      traffic_slot: [{ node: "10.0.0.1:7001", slot: 5, reads: 9000, writes: 0 }, { node: "10.0.0.2:7001", slot: 6, reads: 50, writes: 0 }]
    expect: []
  - name: a second one that is nearly as busy, beside replicas
    given:
      traffic_slot: [{ node: "10.0.0.1:7001", slot: 5, reads: 500, writes: 0 }, { node: "10.0.0.2:7001", slot: 6, reads: 334, writes: 0 }, { node: "10.0.0.3:7001", slot: 7, reads: 0, writes: 100 }, { node: "10.0.0.4:7001", slot: 7, reads: 40, writes: 0 }, { node: "10.0.0.5:7001", slot: 7, reads: 40, writes: 0 }]
    expect: []
  - name: a second one with two thirds of it
    given:
      traffic_slot: [{ node: "10.0.0.1:7001", slot: 5, reads: 501, writes: 0 }, { node: "10.0.0.2:7001", slot: 6, reads: 200, writes: 134 }, { node: "10.0.0.3:7001", slot: 7, reads: 0, writes: 100 }, { node: "10.0.0.4:7001", slot: 7, reads: 40, writes: 0 }, { node: "10.0.0.5:7001", slot: 7, reads: 40, writes: 0 }]
    expect: [{ node: "10.0.0.1:7001", requests: 501 }]
