title: The cluster has split into partitions that can't reach each other
severity: critical
applies: ">=3.0"
key: []
subjects: []
confirm: 2s
sql: |
  SELECT MAX(p.part) AS parts, SUM(p.part > 1) AS cut_off, GROUP_CONCAT(CASE WHEN p.part > 1 THEN p.node END, ' ') AS nodes,
    MAX(p.has_majority) AS has_majority, MIN(CASE WHEN p.part = 1 THEN p.node END) AS main,
    MAX(CASE WHEN p.part = 1 THEN p.owners END) AS owners
  FROM partition AS p
  LEFT JOIN probe AS b ON b.kind = 'bus-port' AND b.node = p.node AND b.result IN ('refused', 'timed_out')
  -- Where the bus port of each lost node is closed, that is the finding.
  HAVING MAX(p.part) > 1 AND SUM(p.part > 1 AND b.node IS NULL) > 0
message: "the cluster has split into {parts} partitions; {cut_off:plural(node)} cut off: {nodes}"
impact: "masters in a minority partition stop accepting writes after cluster-node-timeout, and earlier writes may be lost"
explain: |
  All these nodes answer rcdoctor, but each side suspects the other: their bus connections are broken in both directions. The
  partition with more than half of the slot owners keeps working, elects replacements and wins when the partitions rejoin. The
  other masters then step down, and lose the writes that they accepted meanwhile.
  If no partition has a majority, no election can succeed and the whole cluster stops.
  By hand: CLUSTER NODES on both sides, and compare who is marked fail or fail?.
explains:
  - network/bus-port-blocked
  - network/peer-link-broken
  - topology/node-down
  - topology/machine-unreachable
  - topology/fail-flag-stuck
  - topology/no-replica-can-take-over
  - slots/slot-view-disagreement
  - slots/slot-multiple-owners
  - topology/epoch-view-disagreement
  - topology/failover-stuck
  - clients/clusterdown-errors
evidence:
  - { source: "CLUSTER NODES of all nodes", text: "cut off from {main} and its partition: {nodes}" }
  - { source: "most slot owners in one part", text: "{owners}; a majority (1) or not (0): {has_majority}" }
falsepositives:
  - "One node that is marked fail wrongly, but sees the others itself."
  - "A link in one direction only: that is bus-port-blocked or peer-link-broken."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice: |
      Open the network between {main} and {nodes}: the bus ports (client port + 10000 unless configured), in both directions.
        nc -vz HOST BUSPORT         from either side
      Until then send no writes to the minority partition.
tests:
  - name: one node, whose bus port is closed
    given:
      partition:
        - { node: "h:1", part: 1 }
        - { node: "h:2", part: 1 }
        - { node: "h:3", part: 2 }
      probe: [{ kind: bus-port, node: "h:3", result: timed_out }]
    expect: []
  - name: one shard is cut off
    given:
      partition:
        - { node: "h:9001", part: 1, nodes: 4, owners: 2, has_majority: 1 }
        - { node: "h:9002", part: 1, nodes: 4, owners: 2, has_majority: 1 }
        - { node: "h:9003", part: 2, nodes: 1, owners: 1, has_majority: 0 }
    expect: [{ parts: 2, cut_off: 1, nodes: "h:9003", main: "h:9001", has_majority: 1, owners: 2 }]
  - name: all see one another
    given:
      member: [{ id: aa, node: "h:9001" }]
    expect: []
