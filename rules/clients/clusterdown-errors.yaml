title: Clients are told that the cluster is down
severity: critical
applies: ">=6.2"
for: cluster
key: []
subjects: []
sql: |
  WITH refusing AS (
    SELECT e.node AS node, e.count AS count, i.state AS state
    FROM error_stat AS e
    LEFT JOIN cluster_info AS i ON i.node = e.node
    LEFT JOIN rate AS r ON r.node = e.node AND r.name = 'errorstat_CLUSTERDOWN'
    WHERE e.error = 'CLUSTERDOWN' AND e.count > 0 AND (i.state = 'fail' OR r.difference > 0)
  )
  SELECT COUNT(*) AS nodes, SUM(r.count) AS count, MIN(r.node) AS node, SUM(r.state = 'fail') AS failed
  FROM refusing AS r
  HAVING COUNT(*) > 0
message: "{nodes:plural(node answers|nodes answer)} clients with CLUSTERDOWN, for example {node:node} ({count:number} times since startup)"
impact: "requests fail; with cluster-require-full-coverage yes, the default, one unserved slot stops all of them"
explain: |
  A node answers CLUSTERDOWN when its own view says that the cluster is down: a slot has no owner, the owner of a slot is marked fail
  and not replaced (with full coverage required), or it sees less than half of the masters. Right after a start a node says so
  for two seconds too. The counter proves that clients got it.
  By hand: errorstat_CLUSTERDOWN in INFO errorstats, cluster_state in CLUSTER INFO.
explains: []
evidence:
  - { node: node, info: errorstat_CLUSTERDOWN }
  - { source: "CLUSTER INFO", text: "cluster_state:fail on {failed} of these nodes" }
falsepositives:
  - "In the past: the cluster is up and nobody is refused any more (the counter runs from startup)."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice: |
      Repair the other findings about slots and masters; this one then clears. See each node's view:
        redis-cli --cluster call {node} CLUSTER INFO
tests:
  - name: two nodes are down in their own view and were asked
    given:
      error_stat: [{ node: "h:9001", error: CLUSTERDOWN, count: 7 }, { node: "h:9002", error: CLUSTERDOWN, count: 3 }]
      cluster_info: [{ node: "h:9001", state: fail }, { node: "h:9002", state: fail }]
    expect: [{ nodes: 2, count: 10, node: "h:9001", failed: 2 }]
  - name: up, but a slot nobody serves was asked for just now
    given:
      error_stat: [{ node: "h:9001", error: CLUSTERDOWN, count: 7 }]
      cluster_info: [{ node: "h:9001", state: ok }]
      rate: [{ node: "h:9001", name: errorstat_CLUSTERDOWN, difference: 2.0, per_second: 60.0, window_ms: 30 }]
    expect: [{ nodes: 1, failed: 0 }]
  - name: up again, or down and never asked
    given:
      error_stat: [{ node: "h:9001", error: CLUSTERDOWN, count: 7 }, { node: "h:9002", error: MOVED, count: 7 }]
      cluster_info: [{ node: "h:9001", state: ok }, { node: "h:9002", state: fail }]
    expect: []
