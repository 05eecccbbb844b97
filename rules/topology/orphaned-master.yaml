title: A master has no live replica
severity: warning
basis: observation
fix_kind: repair
for: cluster
obstacles: [no_replica, no_candidate]
key: [master]
subjects: { master: shard }
confirm: 2s
sql: |
  SELECT s.master AS master, s.master_id AS master_id, s.slot_count AS slot_count, s.replicas AS replicas,
    -- A master without any replica may have just been added.
    IIF(s.replicas > 0, 'error', NULL) AS severity,
    (SELECT o.master FROM shard AS o WHERE o.master_alive = 1 AND o.live_replicas > 1
      ORDER BY o.live_replicas DESC, o.master LIMIT 1) AS donor
  FROM shard AS s
  WHERE s.master_alive = 1 AND s.live_replicas = 0
    AND (s.replicas > 0 OR EXISTS (SELECT 1 FROM shard AS o WHERE o.live_replicas > 0))
message: "The master {master:node} ({slot_count:plural(slot)}) has no live replica"
impact: "If the master fails, its slots are down until it returns. No other running node has its data."
explain: |
  A failed master is replaced by one of its own replicas, never by those of another shard. A shard without a live
  replica has no replacement, however many replicas the other shards have. With cluster-allow-replica-migration yes, the
  default, the cluster reassigns a spare replica: if another shard has at least two healthy replicas, one of them
  migrates to the orphaned master. Replica migration applies only to masters that previously had a replica.
  cluster_state stays ok and redis-cli --cluster check exits with code 0, so there is no other warning.
  To check manually: CLUSTER NODES lists no replica of this master (flag slave) without the fail flag.
symptom_of: [redundancy]
explains: [replication/min-replicas-blocks-writes]
evidence:
  - { source: "CLUSTER NODES", text: "{replicas:plural(replica)} of {master} known, none alive" }
  - { node: master, info: connected_slaves }
falsepositives:
  - "No shard has replicas, which is assumed to be intentional."
  - "The shard has just been added, and its replica will follow."
  - "The cluster was just created. It takes a second or two until all nodes list the replicas."
  - "The master itself is down. See shard-down."
references:
  - "redis/redis#2600"
  - "redis/redis#2924"
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - title: "reassign a spare replica from another shard"
    risk: disruptive
    procedure: add-replica
  - advice:
      - text: Bring back the master's failed replicas. They rejoin and sync automatically.
        if: replicas
      - text: Move a spare replica from {donor} to this master. A full sync replaces the replica's dataset.
        if: [not replicas, donor.replica]
        on: donor.replica
        run: CLUSTER REPLICATE {master_id}
      - text: To add a replica, start an empty node on another host, and set NEW_NODE to its address.
        if: not donor.replica
        on: master
        cli: --cluster add-node {NEW_NODE} {master} --cluster-slave --cluster-master-id {master_id}
