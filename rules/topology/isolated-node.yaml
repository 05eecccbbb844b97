title: A node runs in cluster mode, but is not part of the cluster
severity: warning
basis: observation
fix_kind: repair
for: cluster
key: [node]
subjects: { node: node, former: shard }
confirm: 2s
sql: |
  WITH formed AS (
    SELECT MIN(o.node) AS node FROM node AS o WHERE o.state = 'answered' AND o.known_nodes > 1 AND o.slots_owned > 0
  )
  SELECT n.node AS node, n.keys AS keys, f.node AS living, IIF(m.id IS NULL, 'never_met', 'reset') AS how,
    -- After a replica is reset, the other nodes still list it with the config epoch of its former master.
    -- That epoch identifies the master.
    (SELECT MIN(s.master) FROM shard AS s JOIN member AS o ON o.id = s.master_id
      WHERE s.live_replicas = 0 AND o.config_epoch = m.config_epoch) AS former
  FROM node AS n
  JOIN formed AS f ON f.node IS NOT NULL
  LEFT JOIN member AS m ON m.id = n.id AND m.observers > 1
  WHERE n.state = 'answered' AND n.cluster_enabled = 1 AND n.known_nodes = 1 AND n.slots_owned = 0
    AND NOT EXISTS (SELECT 1 FROM ghost_member AS g WHERE g.new_id = n.id OR g.address IS NULL)
message: "{node:node} is not part of the cluster and lists only itself in CLUSTER NODES"
cause: "{how}"
impact: "The node serves no slots and replicates no data. Clients that connect to it get CLUSTERDOWN."
words:
  how:
    never_met: "it has not been added yet, or it was removed"
    reset: "it was reset with CLUSTER RESET, and the other nodes still list it"
explain: |
  CLUSTER RESET removes all other nodes from a node's table, and turns a replica into an empty master. The other nodes
  still list it, but it no longer responds to them. The finding also appears if you scan a working cluster together with
  a node that has never joined it. Either that node is a spare, or CLUSTER MEET was omitted or failed. CLUSTER MEET
  replies OK at once, and only then tries to reach the other node's bus port.
  To check manually: CLUSTER INFO shows cluster_known_nodes:1 on this node and a higher number on the other nodes.
breaks: [service]
explains: [topology/orphaned-master, topology/empty-master]
evidence:
  - { source: "{node:node} CLUSTER INFO", text: "cluster_known_nodes:1, no slots" }
  - { source: "CLUSTER NODES of {living}", text: "{how}" }
falsepositives:
  - "An unused spare."
  - "None of the nodes has joined a cluster. See cluster-not-formed."
  - "A member that lost its nodes.conf. See node-identity-lost."
references:
  - "redis/redis#13268"
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/"
fix:
  - title: "add the node to the cluster (as a replica if the cluster uses replicas)"
    risk: disruptive
    procedure: meet-node
  - advice:
      - text: >-
          If the node is meant to be a replica, add it to the cluster. If the command hangs, check that the nodes can
          reach each other's cluster bus port.
        if: [not keys, how = never_met]
        cli: --cluster add-node {node} {living} --cluster-slave
      - text: Introduce the node again, then make it a replica with CLUSTER REPLICATE.
        if: [not keys, how = reset]
        run: CLUSTER MEET {living.host} {living.port}
      - text: Only an empty node can be added. Back up any keys that you need, empty the node and scan again.
        if: keys
        rcdoctor: backup {node} backup-{node.port}
