title: A replica is attached to a master that is not in the cluster
severity: error
fix_kind: repair
key: [node]
subjects: [node]
confirm: 2s
sql: |
  SELECT m.node AS node, b.master_id AS master_id,
    (SELECT s.master FROM shard AS s ORDER BY s.live_replicas, s.master LIMIT 1) AS neediest,
    (SELECT s.master_id FROM shard AS s ORDER BY s.live_replicas, s.master LIMIT 1) AS neediest_id
  FROM member AS m
  -- Read the master ID from the replica's own CLUSTER NODES, because other nodes may still list the previous master.
  JOIN node_view AS b ON b.subject_id = m.id AND b.own = 1 AND b.master_id IS NOT NULL
  WHERE m.observers > 0
    -- A replica lists its master's ID even if that master no longer exists.
    -- Assume that the master exists only if it responds or at least two nodes list it.
    AND b.master_id NOT IN (SELECT o.id FROM member AS o WHERE o.answered = 1 OR o.observers > 1)
    -- Skip a replica whose missing master still owns slots, because the replica may hold the only
    -- remaining data of these slots.
    AND b.master_id NOT IN (SELECT s.master_id FROM shard AS s WHERE s.slot_count > 0 AND s.master_id IS NOT NULL)
message: "{node:node} is a replica of the node ID {master_id}, which does not exist in the cluster"
impact: "The replica receives no data and cannot be promoted in any shard."
explain: |
  A replica identifies its master by node ID. Here no responding node has an entry for that ID. The master was removed
  with CLUSTER FORGET while the replica was offline, or nodes.conf was edited or restored from an old backup. A master
  that is merely down or unreachable is still listed, so passwords and firewalls are not the cause.
  To check manually: the fourth field of the replica's line in CLUSTER NODES is a node ID that has no entry.
breaks: [replication]
explains: [topology/membership-asymmetric]
evidence:
  - { source: "{node:node} CLUSTER NODES, own line", text: "slave of {master_id}" }
  - { source: "CLUSTER NODES of all nodes", text: "no line for that ID" }
falsepositives:
  - "rcdoctor can't reach the master or authenticate to it. In that case, the master is still listed."
references:
  - "redis/redis#3033"
fix:
  - title: "attach the replica to the master with the fewest replicas"
    risk: disruptive
    procedure: follow-owner
  - advice:
      - text: Attach the replica to the master {neediest}, which has the fewest replicas. A full sync replaces the
          replica's dataset.
        run: CLUSTER REPLICATE {neediest_id}
      - text: No master owns slots, so this replica may have the only remaining data. Back up its dataset before you
          assign it to another master.
        if: not neediest
