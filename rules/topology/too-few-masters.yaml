title: Automatic failover is impossible with fewer than three masters
severity: warning
basis: observation
harm: later
for: cluster
obstacles: [no_votes]
key: []
subjects: []
sql: |
  SELECT COUNT(*) AS owners, SUM(s.live_replicas) AS replicas, MIN(s.master) AS master
  FROM shard AS s
  HAVING COUNT(*) BETWEEN 1 AND 2 AND SUM(s.live_replicas) > 0
message: "The cluster has only {owners:plural(master)} with slots, but automatic failover requires at least 3 masters"
impact: "If a master fails, its slots stay down until it returns."
explain: |
  To be promoted, a replica needs votes from a majority of the masters that own slots. The failed master counts toward
  the total. With only one or two such masters, no majority remains, so the replicas are never promoted automatically.
  To check manually: CLUSTER INFO shows cluster_size 1 or 2.
explains: [topology/no-replica-can-take-over]
evidence:
  - { source: "CLUSTER NODES", text: "{owners:plural(owner)} of slots, {replicas:plural(live replica)}" }
falsepositives:
  - "The cluster has no replicas, so no failover is expected."
  - "The cluster is being scaled down, and slots are being migrated away from the nodes to be removed."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/"
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice:
      - text: Add empty nodes until the cluster has at least three masters. Replace NEW_NODE with a new node's address.
        rcdoctor: rebalance {master} --add {NEW_NODE} --replicas 0 --apply
