title: Two clusters have merged
severity: critical
basis: inferred_cause
rests_on: masters that had the same slots without a failover between them
data_loss: true
blocks: [repairs, save]
for: cluster
key: []
subjects: []
optional: [slot_migration, replication]
sql: |
  WITH creator AS MATERIALIZED (
    -- A node that ran CLUSTER ADDSLOTS was probably one of the masters when its cluster was created.
    SELECT c.node AS node FROM command_stat AS c
    WHERE c.command IN ('cluster|addslots', 'cluster|addslotsrange', 'cluster|reset')
      AND c.calls > COALESCE(c.rejected, 0) + COALESCE(c.failed, 0)
    GROUP BY c.node
    -- After CLUSTER RESET, a node can join another cluster without merging the two clusters.
    HAVING SUM(c.command = 'cluster|reset') = 0
  ),
  -- The shards with two such nodes. After a failover, both may be replicas.
  pair AS MATERIALIZED (
    SELECT COALESCE(m.master, m.node) AS master, MIN(IIF(m.master IS NULL, NULL, m.node)) AS other,
      -- Two nodes that have never been replicas of each other can't have exchanged their slots in a failover.
      MAX(m.master IS NULL AND r.replid2 NOT GLOB '*[^0]*') AND MAX(m.node IN (
        SELECT c.node FROM command_stat AS c WHERE c.command = 'cluster|replicate')) = 0 AS is_proved
    FROM member AS m
    JOIN creator AS a ON a.node = m.node
    LEFT JOIN replication AS r ON r.node = m.node
    -- A master also becomes a replica when a reshard moves its last slot away.
    WHERE m.master IS NULL OR m.node NOT IN (SELECT g.node FROM slot_migration AS g WHERE g.result = 'done')
      AND m.node NOT IN (SELECT c.node FROM command_stat AS c
        WHERE c.command = 'cluster|setslot' AND c.calls * 2 * (SELECT COUNT(*) FROM member) >= 16384)
    GROUP BY COALESCE(m.master, m.node)
    HAVING COUNT(*) >= 2
      -- redis-cli --cluster fix runs ADDSLOTS and SETSLOT on the current master, which may be a promoted replica.
      AND TOTAL(m.node IN (SELECT c.node FROM command_stat AS c WHERE c.command = 'cluster|setslot')
        AND r.replid2 GLOB '*[^0]*') = 0
  ),
  -- Slot conflicts suggest that two clusters have merged, but only if both masters have joined a cluster.
  conflict AS MATERIALIZED (
    SELECT c.slot_count AS slot_count FROM slot_conflict AS c
    WHERE NOT EXISTS (SELECT 1 FROM node AS n WHERE n.node IN (c.node, c.other) AND n.known_nodes = 1)
      -- A master that is cut off keeps claiming its slots after its replica has been promoted.
      AND NOT EXISTS (SELECT 1 FROM blind_spot AS b WHERE b.observer = c.node AND b.node = c.other)
  ),
  lost AS MATERIALIZED (
    SELECT DISTINCT s.node AS node
    FROM stray_keys AS s
    JOIN member AS m ON m.node = s.node AND m.role = 'master' AND m.slot_count = 0
    WHERE COALESCE(s.importing, 0) = 0 AND EXISTS (SELECT 1 FROM shard AS w)
  ),
  evidence AS (
    -- When two clusters merge, the masters of one cluster become replicas of the other cluster's masters.
    -- An operator can also turn a master into a replica, so require this in at least half of the shards.
    SELECT COUNT(*) >= 2 AND COUNT(*) * 2 >= (SELECT COUNT(*) FROM shard) AS is_suggested,
      TOTAL(p.is_proved) * 2 >= MAX(1, (SELECT COUNT(*) FROM shard))
        OR (SELECT COUNT(*) >= 2 AND SUM(c.slot_count) >= 1000 FROM conflict AS c)
        OR (SELECT COUNT(*) FROM lost) >= 2 AS is_proved
    FROM pair AS p
  )
  SELECT IIF(e.is_proved, NULL, 'counters') AS "case",
    (SELECT COUNT(*) FROM pair) AS doubled, (SELECT COUNT(*) FROM shard) AS shards,
    (SELECT COALESCE(SUM(c.slot_count), 0) FROM slot_conflict AS c) AS contested, (SELECT COUNT(*) FROM lost) AS ousted,
    COALESCE((SELECT MIN(d.other) FROM pair AS d), (SELECT MIN(c.node) FROM slot_conflict AS c),
      (SELECT MIN(l.node) FROM lost AS l)) AS one,
    COALESCE((SELECT d.master FROM pair AS d ORDER BY d.other LIMIT 1),
      (SELECT c.other FROM slot_conflict AS c ORDER BY c.node LIMIT 1), (SELECT MIN(s.master) FROM shard AS s)) AS two
  FROM evidence AS e
  WHERE e.is_proved OR e.is_suggested
message: "Two separate clusters have merged: nodes such as {one:node} and {two:node} were both masters of the same
  slots"
impact: "The master with the higher config epoch keeps each slot. Masters that lose all their slots become replicas and
  discard all their data."
explain: |
  Two clusters merge after a single CLUSTER MEET between their nodes, or when a container of one cluster reuses an
  address of the other. Gossip then introduces all nodes to each other. Both sides claim the same slots, the higher
  config epoch wins, and a master that has lost its last slot becomes a replica of the winner and discards its keys.
  Within seconds everything looks healthy, and half of the data is lost. CLUSTER NODES shows no trace of the merge, but
  since 7.0 both a master and its replica show ADDSLOTS calls in their command statistics. On older servers, only a
  capture shows a completed merge. The cluster bus does not check passwords. To prevent a merge, use separate networks
  or ports for each cluster. TLS with a separate CA for each cluster makes a merge impossible.
breaks: [agreement, slot_owners]
explains: [slots/keys-in-unowned-slot, topology/empty-master, topology/replica-follows-dead-or-replica,
  topology/config-epoch-collision, operations/mixed-versions, auth/password-differs-between-nodes, traffic/moved-loop,
  persistence/data-lost]
evidence:
  - { source: "INFO commandstats",
      text: "ADDSLOTS ran on both a master and its replica in {doubled} of {shards} shards" }
  - { source: "CLUSTER NODES", text: "{contested} slots claimed twice, {ousted} masters with keys but no slots" }
falsepositives:
  - "A failover occurred. In that case, only the old master has run ADDSLOTS."
  - "Uncovered slots were assigned with ADDSLOTS in one shard."
  - "Nodes of an old cluster that were reset before they were added."
  - "A new node that joins and did not belong to another cluster."
references:
  - "redis/redis#6174"
  - "OT-CONTAINER-KIT/redis-operator#1782"
  - "redis/redis#7287"
fix:
  - advice:
      - text: Stop all writes now. Before anything else, back up the data directory of every node, since the RDB and AOF
          files may still contain the lost keys.
      - text: One of the two clusters lost its slots in the merge. Identify that cluster's nodes in the node list.
        on: all.seed
        run: CLUSTER NODES
      - text: Create a new cluster for the data of those nodes, on a separate network or with different ports, and
          restore that data from the backup.
cases:
  capture:
    basis: observation
    sql: |
      SELECT e.node AS node, e.subject AS other, MIN(e.frame) AS frame, MIN(e.at) AS at, MIN(e.stream) AS stream,
        a.slot_count AS slot_count, b.slot_count AS other_slot_count
      FROM traffic_event AS e
      JOIN bus_node AS a ON a.node = e.node
      JOIN bus_node AS b ON b.node = e.subject
      WHERE e.kind = 'clusters_joined'
        -- A cluster without slots can join harmlessly, because its nodes cannot take slots from any master.
        AND EXISTS (SELECT 1 FROM bus_node AS o WHERE o.cluster = a.cluster AND o.role = 'master' AND o.slot_count > 0)
      GROUP BY e.node, e.subject
      UNION ALL
      -- If a master becomes a replica after CLUSTER MEET, and no command requested that change,
      -- the master has probably lost its slots to another cluster.
      SELECT m.node, m.target, MIN(m.frame), MIN(m.at), MIN(m.stream), 0, b.slot_count
      FROM bus_node AS b
      JOIN traffic_event AS e ON e.kind = 'demoted' AND e.subject = b.node
      LEFT JOIN traffic_action AS m ON m.command = 'CLUSTER MEET' AND m.target = b.node AND m.frame < e.frame
        AND m.at < b.first_at
      LEFT JOIN traffic_action AS o ON o.command IN ('CLUSTER REPLICATE', 'CLUSTER SETSLOT', 'CLUSTER FAILOVER')
      WHERE m.node IS NOT NULL AND o.node IS NULL AND b.slot_count > 0
      GROUP BY m.node, m.target
    message: "Two separate clusters merged when CLUSTER MEET connected {node:node} to {other:node} (frame {frame})"
    evidence:
      - { source: "{node:node} and {other:node}, {at}",
          text: "MEET and its reply: frame {frame}, tcp.stream eq {stream}" }
  counters:
    title: Two clusters may have merged
    severity: warning
    basis: inference
    rests_on: counters of CLUSTER ADDSLOTS, which a repair after a failover can leave too
    message: "{one:node} and {two:node} are in one shard, but both have been assigned slots"
    impact: "If two clusters have merged, the masters of one of them have discarded their data."
    fix:
      - advice:
          - text: Check that all members belong to this cluster, and that no keys are missing. If so, pass --override
              topology/clusters-merged to repairs.
            on: all.seed
            run: CLUSTER NODES
