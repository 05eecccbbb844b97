title: Automatic failover is disabled for a shard
severity: warning
basis: observation
fix_kind: choice
applies: ">=4.0"
predicts_startup: true
obstacles: [no_candidate]
key: [replica]
subjects: { replica: from, master: to }
topics: [cluster-replica-no-failover]
sql: |
  SELECT t.replica AS replica, t.master AS master, COUNT(o.replica) AS disabled
  FROM takeover AS t
  JOIN takeover AS o ON o.master = t.master AND o.obstacle = 'failover-disabled'
  WHERE t.obstacle = 'failover-disabled'
    -- Skip shards in which another replica has failover enabled, because cluster-replica-no-failover is then probably
    -- set on purpose.
    AND NOT EXISTS (SELECT 1 FROM takeover AS e WHERE e.master = t.master
      AND (e.eligible = 1 OR e.obstacle IN ('syncing', 'no-data', 'too-old', 'no-majority', 'out-of-reach')))
  GROUP BY t.replica
message: "{replica:node} has automatic failover disabled (cluster-replica-no-failover), and its master {master:node} has
  no other eligible replica"
impact: "If {master:node} fails, its slots stay down until you fail over manually."
explain: |
  cluster-replica-no-failover yes stops a replica from starting an election. That is meant for replicas in a remote data
  center or for backups, alongside at least one replica that can be promoted. Here it is set on every replica of the
  shard. Often it was set for maintenance and forgotten.
  To check manually: CLUSTER NODES shows the flag nofailover, and CONFIG GET cluster-replica-no-failover shows yes.
breaks: [saved_settings]
explains: [topology/no-replica-can-take-over]
evidence:
  - { node: replica, config: cluster-replica-no-failover }
falsepositives:
  - "Another replica of the shard can be promoted, so the setting is probably intentional."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
  - "src/cluster.c (cluster_legacy.c from 7.2 on)"
fix:
  - title: "enable automatic failover on {replica}"
    risk: safe
    procedure: allow-failover
  - advice:
      - text: Allow the replica to fail over. If the master is already down, the replica then starts an election.
        on: replica
        set: cluster-slave-no-failover no
