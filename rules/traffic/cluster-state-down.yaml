title: Nodes report that the cluster is down
severity: error
basis: observation
key: [scope]
subjects: []
parameters:
  seconds: { default: 1, unit: "s", meaning: "minimum time for which the cluster must be down" }
sql: |
  SELECT 'cluster' AS scope, COUNT(DISTINCT d.node) AS nodes, MIN(d.node) AS node, MIN(d.frame) AS frame,
    MIN(d.at) AS at
  FROM traffic_event AS d
  WHERE d.kind = 'cluster_down'
    AND NOT EXISTS (
      SELECT 1 FROM traffic_event AS u
      WHERE u.kind = 'cluster_up' AND u.node = d.node AND u.seconds >= d.seconds AND u.seconds - d.seconds < :seconds
    )
    AND (SELECT MAX(n.last_s) FROM bus_node AS n) - d.seconds >= :seconds
  HAVING COUNT(*) > 0
message: "The cluster was down according to {node:node} (reported by {nodes:plural(node)} in total)"
impact: "These nodes reject requests for keys with CLUSTERDOWN. Whether any client was affected is unknown."
explain: |
  Each message on the bus carries the state of the cluster as its sender sees it. A node reports the cluster as down
  when it can't reach the majority of the masters, or when a slot has no live master and cluster-require-full-coverage
  is yes.
symptom_of: [service]
explains: [clients/clusterdown-errors]
evidence:
  - { source: "{node:node}, {at}", text: "bus messages report that the cluster is down: first in frame {frame}" }
falsepositives:
  - "A brief outage during a failover or at startup."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice:
      - text: Scan the running cluster to find out which master or slot is missing.
        rcdoctor: scan {node}
