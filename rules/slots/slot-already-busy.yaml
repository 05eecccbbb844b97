title: A node outside any cluster already claims slots
severity: warning
basis: observation
fix_kind: repair
for: cluster
key: [node]
subjects: [node]
confirm: 2s
sql: |
  SELECT n.node AS node, n.slots_owned AS slots_owned, n.keys AS keys
  FROM node AS n
  WHERE n.state = 'answered' AND n.known_nodes = 1 AND n.slots_owned BETWEEN 1 AND 16383
message: "{node:node} has not joined a cluster, but already claims {slots_owned:plural(slot)}"
impact: "Adding the node to a new or existing cluster fails with an \"already busy\" or \"not empty\" error."
explain: |
  CLUSTER ADDSLOTS was run on the node manually, an earlier attempt to create a cluster was interrupted, or the node
  started with an old nodes.conf or RDB file. A node that finds keys in its data claims their slots. redis-cli --cluster
  create refuses such a node.
  To check manually: CLUSTER INFO shows cluster_known_nodes:1 and cluster_slots_assigned above 0.
explains: [slots/slot-multiple-owners, topology/orphaned-master]
evidence:
  - { source: "{node:node} CLUSTER INFO", text: "cluster_known_nodes:1, {slots_owned} slots, {keys} keys" }
falsepositives:
  - "A cluster of one node that owns all 16384 slots is complete."
  - "A script is assigning slots right now."
references: ["redis/redis#1952", "redis/redis#1085", "redis/redis#3154", "redis/redis#3904"]
fix:
  - title: "remove the leftover slot assignments from the node"
    risk: disruptive
    procedure: clear-foreign-node
  - advice:
      - text: If the node was a master until it lost its nodes.conf, first promote its former replica.
      - text: A node must be empty before it can be reset, so back up the keys that you need. Flushing the node
          permanently deletes the keys on the node and on its replicas.
        if: keys
        rcdoctor: keys {node}
      - if: keys
        rcdoctor: backup {node} backup-{node.port}
      - text: Once the node is empty, reset it to clear its slots.
        run: CLUSTER RESET HARD
        optional: true
cases:
  reported:
    title: A node cannot join a cluster because it is not empty
    severity: error
    basis: observation
    sql: |
      SELECT r.node AS node, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'not-empty'
    message: "{node:node} cannot join the cluster, because it already contains keys or lists other nodes"
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: Before you reset the node, check whether its data or nodes.conf belongs to a working cluster.
            rcdoctor: scan {node}
