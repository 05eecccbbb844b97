title: A replica is attached to a failed master or to another replica
severity: error
basis: observation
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
  to the old master, which is now down or has become a replica. The master may also have been removed with CLUSTER
  FORGET, or be missing from a nodes.conf that was restored from a backup.
  To check manually: the fourth field of the replica's line in CLUSTER NODES is the ID of a node that is marked as
  failed or slave, or that has no line.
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
  - "redis/redis#3033"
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
cases:
  unknown_master:
    title: A replica is attached to a master that is not in the cluster
    basis: observation
    subjects: [node]
    confirm: 2s
    sql: |
      SELECT m.node AS node, b.master_id AS master_id, NULL AS upstream,
        (SELECT MIN(s.master) FROM shard AS s WHERE s.live_replicas = 0) AS lacking
      FROM member AS m
      -- Read the master ID from the replica's own CLUSTER NODES, because other nodes may list the previous master.
      JOIN node_view AS b ON b.subject_id = m.id AND b.own = 1 AND b.master_id IS NOT NULL
      WHERE m.observers > 0
        -- A replica lists its master's ID even if that master no longer exists.
        -- Assume that the master exists only if it responds or at least two nodes list it.
        AND b.master_id NOT IN (SELECT o.id FROM member AS o WHERE o.answered = 1 OR o.observers > 1)
        -- If the missing master still owns slots, the replica may hold the only remaining data of these slots.
        AND b.master_id NOT IN (SELECT s.master_id FROM shard AS s WHERE s.slot_count > 0 AND s.master_id IS NOT NULL)
    message: "{node:node} is a replica of the node ID {master_id}, which does not exist in the cluster"
    impact: "The replica receives no data and cannot be promoted in any shard."
    evidence:
      - { source: "{node:node} CLUSTER NODES, own line", text: "slave of {master_id}" }
      - { source: "CLUSTER NODES of all nodes", text: "no line for that ID" }
    explains: [topology/membership-asymmetric]
