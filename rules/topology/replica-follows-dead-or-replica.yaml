title: A replica is attached to a failed master or to another replica
severity: error
fix_kind: repair
for: cluster
key: [node]
subjects: { node: from, master: to, lacking: shard }
confirm: 2s
sql: |
  SELECT r.node AS node, r.id AS id, m.node AS master, m.role AS master_role, m.answered AS master_answered,
    m.master AS upstream,
    -- Suggest attaching the replica to a master that has no live replica.
    (SELECT MIN(s.master) FROM shard AS s WHERE s.live_replicas = 0) AS lacking
  FROM member AS r
  JOIN member AS m ON m.id = r.master_id
  WHERE r.answered = 1
    AND (
      m.role = 'replica'
      OR (m.slot_count = 0 AND m.answered = 0 AND (m.fail_votes * 2 > m.observers))
    )
message: "{node:node} is configured to replicate from {master:node}, which is a {master_role} and owns no slots"
impact: "The replica may have stale data, and it cannot be promoted if the current master of the shard fails."
explain: |
  A replica should replicate from the master that owns its shard's slots. After a failover the other replicas of the
  shard switch to the new master automatically. A replica that was down or unreachable at the time may remain attached
  to the old master, which is now down or has become a replica.
  To check manually: the fourth field of the replica's line in CLUSTER NODES is the ID of a node that is marked as
  failed or slave.
breaks: [replication]
evidence:
  - { source: "CLUSTER NODES",
      text: "{node} replicates from {master}, {master_role}; responds: {master_answered}; its own master: {upstream}" }
falsepositives:
  - "A failover happened a moment ago."
  - "The master is down and still owns its slots, so a failover is pending. See node-down."
  - "An empty master that is alive may have a replica."
references:
  - "redis/redis#5101"
  - "valkey-io/valkey#2090"
fix:
  - title: "attach the replica to the master that owns the slots"
    risk: disruptive
    procedure: follow-owner
  - advice:
      - text: Attach the replica directly to the master {upstream}. A full sync may replace the replica's dataset.
        if: upstream
        run: CLUSTER REPLICATE {upstream.id}
      - text: Attach the replica to the master {lacking}, which has no running replica. A full sync replaces the
          replica's dataset.
        if: not upstream
        run: CLUSTER REPLICATE {lacking.id}
      - text: Set NEW_MASTER_ID to the node ID of a master that owns slots, and attach the replica to that master. This
          replaces the replica's dataset.
        if: [not upstream, not lacking]
        run: CLUSTER NODES
      - run: CLUSTER REPLICATE {NEW_MASTER_ID}
