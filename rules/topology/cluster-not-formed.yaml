title: The nodes run in cluster mode, but no cluster has been created
severity: error
basis: observation
fix_kind: repair
client_effect: cluster_down
for: cluster
proved_by_files: false
key: []
subjects: []
sql: |
  SELECT COUNT(*) AS nodes, SUM(COALESCE(a.keys, 0) > 0) AS with_keys, GROUP_CONCAT(a.node, ' ') AS addresses,
    COUNT(*) >= 3 AS enough, IIF(COUNT(*) >= 6, 1, 0) AS replicas_each,
    IIF(COUNT(*) = 1, 'alone', NULL) AS "case"
  FROM (
    SELECT n.node AS node, n.keys AS keys, n.cluster_enabled AS cluster_enabled, n.known_nodes AS known_nodes,
      n.slots_owned AS slots_owned
    FROM node AS n
    WHERE n.state = 'answered'
    ORDER BY n.host, n.port
  ) AS a
  HAVING SUM(COALESCE(a.cluster_enabled = 1 AND a.known_nodes = 1 AND a.slots_owned = 0, 0)) = COUNT(*)
message: "No cluster has been created yet: {nodes:plural(node)} run in cluster mode, but they have not joined each other
  and own no slots"
impact: "All commands that access a key fail with \"CLUSTERDOWN Hash slot not served\"."
explain: |
  cluster-enabled yes only prepares a server for a cluster. Each node starts alone: it generates an ID, knows no other
  node and owns no slots. A cluster is formed when the nodes are introduced to each other (CLUSTER MEET), the 16384
  slots are divided among the masters (CLUSTER ADDSLOTS), and replicas are assigned (CLUSTER REPLICATE). redis-cli
  --cluster create performs all three steps, as redis-trib.rb create did before Redis 5. Both tools exit without
  creating a cluster unless you type "yes". At least three masters are required, so that a majority remains when one
  fails.
  To check manually: CLUSTER NODES shows a single line, marked myself, and CLUSTER INFO shows cluster_known_nodes:1 and
  cluster_slots_assigned:0.
breaks: [slot_owners]
evidence:
  - { source: "CLUSTER INFO of {addresses}", text: "cluster_known_nodes:1, cluster_slots_assigned:0" }
falsepositives:
  - "The node is a new spare, and the other nodes already form a cluster."
  - "A node that dropped out of an existing cluster looks the same when scanned alone. Specify a second node of that
    cluster to see the difference."
  - "A node that found keys in its AOF has claimed their slots, so it already owns slots."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/"
  - "src/redis-cli.c"
fix:
  - title: "create a cluster from these nodes (requires at least 3 masters and no keys on any node)"
    risk: disruptive
    procedure: form-cluster
  - advice:
      - text: A cluster needs at least three nodes. Replace OTHER_NODES with the addresses of all the other nodes, and
          review the plan for creating the cluster.
        if: not enough
        rcdoctor: fix {addresses:words} {OTHER_NODES:words}
      - text: Only empty nodes can form a cluster. Find the nodes that contain keys, and back up any data that you need
          before you empty them.
        if: with_keys
        on: addresses
        run: DBSIZE
      - if: with_keys
        rcdoctor: backup {addresses:words} backup-of-nodes
      - text: Check that the command lists every node of the future cluster, then create the cluster.
        if: [enough, not with_keys]
        on: all.seed
        cli: --cluster create {addresses:words} --cluster-replicas {replicas_each}
cases:
  alone:
    message: >-
      The scanned node runs in cluster mode, but has not joined a cluster and owns no slots. If the node used to be in a
      cluster, also pass the address of another node of that cluster to rcdoctor
