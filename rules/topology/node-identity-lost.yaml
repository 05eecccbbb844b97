title: A node has a new node ID and is no longer part of the cluster
severity: error
basis: observation
data_loss: true
fix_kind: repair
predicts_startup: true
key: [node]
subjects: { node: node, master: shard }
optional: [cluster_info]
sql: |
  WITH living AS (SELECT MIN(o.node) AS node FROM node AS o WHERE o.state = 'answered' AND o.known_nodes > 1)
  SELECT n.node AS node, n.id AS id, n.keys AS keys, n.config_file AS config_file, g.id AS old_id, g.role AS role,
    g.slot_count AS slot_count, COALESCE(m.master, m.node) AS master,
    (SELECT l.node FROM living AS l) AS living,
    n.node AS address, IIF(n.known_nodes = 1, 'alone', 'foreign') AS how,
    IIF(g.slot_count > 0, 'slots', 'none') AS owns, n.known_nodes AS known_nodes,
    -- An old entry without an address matches any new node. If its shard needs no replica, the node may be a spare.
    (SELECT 'warning' FROM shard AS s WHERE s.master = m.master AND s.live_replicas > 0 AND g.new_id IS NULL)
      AS severity
  FROM node AS n
  JOIN ghost_member AS g ON g.new_id = n.id OR g.address IS NULL
  LEFT JOIN member AS m ON m.id = g.id
  LEFT JOIN unknown_member AS u ON u.observer = n.node AND u.answered = 1
  WHERE n.state = 'answered' AND n.cluster_enabled = 1
    -- A master or replica that lost nodes.conf but kept its data claims the slots of its keys at startup.
    -- A node with a new ID may therefore own slots.
    AND (n.known_nodes = 1 AND (n.slots_owned <= g.slot_count OR n.slots_owned <= n.keys
        AND n.slots_owned <= (SELECT s.slot_count FROM shard AS s WHERE s.master = m.master))
      OR g.new_id = n.id AND n.known_nodes > 2)
    -- If the cluster lists several old node IDs, prefer the ID that had this node's address.
    AND NOT EXISTS (SELECT 1 FROM ghost_member AS w WHERE w.new_id = n.id AND g.new_id IS NOT n.id)
    AND NOT EXISTS (SELECT 1 FROM ghost_member AS w WHERE w.new_id IS g.new_id AND w.address IS g.address
      AND (w.slot_count > g.slot_count OR (w.slot_count = g.slot_count AND w.id < g.id)))
  GROUP BY n.node, g.id
  HAVING n.known_nodes = 1 OR COUNT(u.id) >= (SELECT COUNT(*) FROM node AS o WHERE o.state = 'answered') - 1
  UNION ALL
  -- Report a master that lost its node ID even if rcdoctor cannot find out the new ID.
  SELECT m.node, NULL, NULL, NULL, g.id, g.role, g.slot_count, m.node,
    (SELECT l.node FROM living AS l), NULL, 'displaced', 'slots', NULL, NULL
  FROM ghost_member AS g
  JOIN member AS m ON m.id = g.id
  WHERE g.address IS NULL AND g.slot_count > 0
    -- A master that only announces a wrong address may look lost, so check that the cluster also reports failed slots.
    AND (EXISTS (SELECT 1 FROM cluster_info AS i WHERE i.slots_fail >= g.slot_count)
      -- Redis 7.2.11 and 8.8.0 never mark the old ID as failed, but its replicas now reach a master without slots.
      OR EXISTS (SELECT 1 FROM member AS r JOIN replication AS p ON p.node = r.node
        JOIN node AS e ON e.host = p.master_host AND e.port = p.master_port
        WHERE r.master_id = g.id AND e.role = 'master' AND e.slots_owned = 0)
      -- Without a replica, a lost nodes.conf is the likelier of the two causes.
      OR NOT EXISTS (SELECT 1 FROM member AS r JOIN replication AS p ON p.node = r.node WHERE r.master_id = g.id))
    AND NOT EXISTS (SELECT 1 FROM node AS n
      WHERE n.state = 'answered' AND n.cluster_enabled = 1 AND n.known_nodes = 1 AND n.slots_owned <= g.slot_count)
  GROUP BY g.id
message: "{node:node} {how}. The cluster still lists the old node ID {old_id}{owns}"
impact: "The shard has lost a node. Any slots assigned to the old node ID are down."
words:
  owns: { slots: " as the owner of {slot_count:plural(slot)}", none: "" }
  how:
    alone: "has a new node ID and is no longer connected to any other node"
    foreign: "is running with the nodes.conf of another cluster"
    displaced: "has been replaced by a server with a different node ID at the same address"
explain: |
  A node keeps its ID, its slots and the list of members in nodes.conf, in its working directory. If that file is
  missing at startup (another directory, a volume that was not mounted, a reset), the node generates a new ID and starts
  alone. A former replica can be added again as a new node. If the node was a master and no replica was promoted, do not
  let it join empty: stop it, restore nodes.conf and the data files, and start it in the right directory. redis-cli
  --cluster check from another node passes.
  To check manually: CLUSTER INFO on this node shows cluster_known_nodes:1.
breaks: [replication, election, slot_owners, migration]
explains: [network/address-lost, topology/failover-disabled, topology/replica-follows-dead-or-replica,
  topology/isolated-node, slots/slot-already-busy]
evidence:
  - { source: "{address} CLUSTER INFO", text: "cluster_known_nodes:{known_nodes}" }
  - { source: "CLUSTER NODES of the other
    nodes", text: "{old_id}, {role}, without an address; {slot_count:plural(slot)}" }
falsepositives:
  - "The node is a new spare, and no member of the cluster is missing. See isolated-node."
  - "A node that was removed and reset on purpose."
references:
  - "redis/redis#6391"
  - "redis/redis#2965"
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - title: "remove the old node ID from all nodes, and add the node again as a replica of the same master"
    risk: disruptive
    procedure: meet-node
  - advice:
      - text: Check whether the server belongs to another cluster before you change its files or reset it. Also check
          that the old node is not still running with a wrong cluster-announce-ip.
        if: how = foreign displaced
      - text: Look for the old nodes.conf and data files, for example on an unmounted volume. The server gets its
          identity and its keys back if it starts with them. Keep a copy of these files, because the empty server
          overwrites them if they reach its directory while it runs.
        if: slot_count
      - text: If the old data is permanently lost, review the recovery plan. Do not run CLUSTER FORGET for the old node
          ID while it owns slots.
        if: slot_count
        rcdoctor: fix {living} --gone {old_id}
      - text: Remove the old node ID from every node. Run all these commands within one minute.
        if: not slot_count
        on: all.servers
        run: CLUSTER FORGET {old_id}
      - text: If the node has keys or lists other nodes, back up the keys that you need and reset the node. Then add it
          again as a replica.
        if: not slot_count
        cli: --cluster add-node {node} {living} --cluster-slave
      - text: Use an absolute path for dir in the config file, so that the server finds its nodes.conf after a restart.
        if: not in container
      - text: Keep the data directory on a persistent volume. An emptyDir is deleted with its pod.
        if: in container
cases:
  capture:
    basis: observation
    subjects: [node]
    sql: |
      SELECT n.node AS node, o.id AS old_id, n.id AS new_id, n.first_at AS at, o.role AS role, o.slots AS slots,
        n.last_frame AS frame, n.bus_port AS bus_port, host_of(n.node) AS ip,
        CAST(port_of(n.node) AS TEXT) AS port,
        (SELECT MIN(m.node) FROM bus_node AS m WHERE m.node <> n.node AND m.cluster = o.cluster) AS other,
        -- A master that returns with a new node ID no longer serves its slots.
        -- The slots stay down unless a replica was promoted.
        IIF(o.slot_count > 0 AND NOT EXISTS (
          SELECT 1 FROM traffic_event AS e WHERE e.kind = 'promoted' AND e.subject = o.node
        ), 'slots_lost', 'capture') AS "case"
      FROM bus_node AS n
      JOIN bus_node AS o ON o.node = n.node AND o.last_s < n.epoch_s
      -- A node that starts without its nodes.conf has a current epoch of 0.
      WHERE n.current_epoch = 0 AND o.current_epoch > 0
    message: "{node:node} has had a new node ID since {at:time}, but the cluster still lists the old ID. The node lost
      its nodes.conf or was reset, or another server now has its
      address"
    impact: "The cluster does not recognize the new node ID, so the shard has one fewer replica."
    evidence:
      - { source: "the bus", text: "{node}: {old_id}, {role}, then {new_id}, frame {frame}" }
    fix:
      - advice:
          - text: If the server now at this address belongs to another cluster, leave the server unchanged and remove
              the address from your clients' configuration.
          - text: Look for the old nodes.conf and data files, for example on an unmounted volume. The server gets its
              identity and its keys back if it starts with them. Keep a copy of these files, because the empty server
              overwrites them if they reach its directory while it runs.
          - text: Otherwise, review the plan for adding the node again. Do not run CLUSTER FORGET for the old node ID
              while it owns slots.
            rcdoctor: fix {other} {node}
    breaks: [responses]
    explains: [traffic/server-gone, operations/mixed-versions, traffic/foreign-bus-node]
  slots_lost:
    title: A master came back empty with a new node ID
    severity: critical
    client_effect: none
    message: "{node:node} came back empty with a new node ID at {at:time}. Slots {slots} are still assigned to its old
      ID and are not
      served"
    impact: "Requests for these slots fail. With cluster-require-full-coverage yes (the default), requests for all other
      slots fail too."
    evidence:
      - { source: "the bus", text: "{node}: {old_id} with slots {slots}, then {new_id} without any, frame {frame}" }
    fix:
      - advice:
          - text: Look for the old nodes.conf and data files, for example on an unmounted volume. The server gets its
              identity and its keys back if it starts with them. Keep a copy of these files, because the empty server
              overwrites them if they reach its directory while it runs.
          - text: >-
              If the files are permanently lost, review the plan for reassigning the slots. Their keys must then come
              from a backup. Do not run CLUSTER FORGET for the old node ID while it owns slots.
            rcdoctor: fix {other} {node} --gone {old_id}
    breaks: [responses, election, slot_owners]
    explains: [traffic/server-gone, operations/mixed-versions, traffic/foreign-bus-node]
  reported:
    basis: observation
    subjects: [node]
    sql: |
      SELECT r.node AS node, r.source AS source, r.text AS text, k.text AS kept
      FROM reported_fault AS r LEFT JOIN log_warning AS k ON k.node = r.node AND k.topic = 'identity'
      WHERE r.kind = 'identity-lost'
    message: "{node:node} started without its nodes.conf, so it has a new node ID and has not rejoined the cluster"
    evidence: [{ source: "{source}", text: "{text}" }, { source: "{source}", text: "{kept}" }]
    fix:
      - advice:
          - text: Look for the old nodes.conf and data files, for example on an unmounted volume. The server gets its
              identity and its keys back if it starts with them. Keep a copy of these files, because the empty server
              overwrites them if they reach its directory while it runs.
          - text: Otherwise, review the plan for adding the node again. Replace CLUSTER_MEMBER with the address of a
              node that is still in the cluster.
            rcdoctor: fix {CLUSTER_MEMBER} {node}
