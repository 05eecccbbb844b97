title: A node came back with a new id and has lost its place
severity: error
applies: ">=3.0"
key: [node]
subjects: { node: node, master: shard }
sql: |
  SELECT n.node AS node, n.id AS id, n.keys AS keys, n.config_file AS config_file, g.id AS old_id, g.role AS role,
    g.slot_count AS slot_count, COALESCE(m.master, m.node) AS master,
    (SELECT MIN(o.node) FROM node AS o WHERE o.state = 'answered' AND o.known_nodes > 1) AS living,
    n.node AS address, CASE n.known_nodes WHEN 1 THEN 'runs under a new id and knows no other node'
      ELSE 'has the nodes.conf of another cluster and knows none of these nodes' END AS how
  FROM node AS n
  JOIN ghost_member AS g ON g.new_id = n.id OR g.address IS NULL
  LEFT JOIN member AS m ON m.id = g.id
  LEFT JOIN unknown_member AS u ON u.observer = n.node AND u.answered = 1
  WHERE n.state = 'answered' AND n.cluster_enabled = 1
    -- A master that kept its data claims the slots of its keys.
    AND (n.known_nodes = 1 AND n.slots_owned <= g.slot_count OR g.new_id = n.id AND n.known_nodes > 2)
    -- The id that had this very address, else any whose address was dropped.
    AND NOT EXISTS (SELECT 1 FROM ghost_member AS w WHERE w.new_id = n.id AND g.new_id IS NOT n.id)
    AND NOT EXISTS (SELECT 1 FROM ghost_member AS w WHERE w.new_id IS g.new_id AND w.address IS g.address
      AND (w.slot_count > g.slot_count OR (w.slot_count = g.slot_count AND w.id < g.id)))
  GROUP BY n.node, g.id
  HAVING n.known_nodes = 1 OR COUNT(u.id) >= (SELECT COUNT(*) FROM node AS o WHERE o.state = 'answered') - 1
  UNION ALL
  -- The newcomer is not found. That its slots are down tells it from a node that is alive and announces a wrong address.
  SELECT m.node, NULL, NULL, NULL, g.id, g.role, g.slot_count, m.node,
    (SELECT MIN(o.node) FROM node AS o WHERE o.state = 'answered' AND o.known_nodes > 1),
    NULL, 'has lost its place: a server with another id answers at its address'
  FROM ghost_member AS g
  JOIN member AS m ON m.id = g.id
  LEFT JOIN cluster_info AS i ON i.slots_fail >= g.slot_count
  WHERE g.address IS NULL AND g.slot_count > 0 AND i.node IS NOT NULL
    AND NOT EXISTS (SELECT 1 FROM node AS n
      WHERE n.state = 'answered' AND n.cluster_enabled = 1 AND n.known_nodes = 1 AND n.slots_owned <= g.slot_count)
  GROUP BY g.id
message: "{node:node} {how}; the cluster still waits for {old_id}, a {role} with {slot_count:plural(slot)}"
impact: "its shard has one fewer copy, or its slots are down if it was a master"
explain: |
  A node keeps its id, its slots and the list of members in nodes.conf, in its working folder. If that file is missing at
  startup (another folder, a volume that was not mounted, a reset), the node generates a new id and starts alone.
  If it was a replica, it is added again as a new one. If it was a master whose slots nobody took over, do not let it join
  empty: stop it, restore nodes.conf and the data files, and start it in the right folder.
  redis-cli --cluster check from another node passes. By hand: CLUSTER INFO here says cluster_known_nodes:1.
explains:
  - network/address-lost
  - topology/failover-stuck
  - topology/failover-disabled
  - topology/no-replica-can-take-over
  - topology/replica-follows-dead-or-replica
  - replication/replication-link-down
  - replication/cross-shard-stale-history
  - slots/slot-uncovered
  - slots/slot-open-to-gone-node
  - clients/clusterdown-errors
  - topology/ghost-node
  - topology/membership-asymmetric
  - topology/replica-of-unknown-master
  - topology/isolated-node
  - topology/orphaned-master
  - topology/shard-down
  - slots/slot-already-busy
evidence:
  - { source: "{address} CLUSTER INFO", text: "cluster_known_nodes:1" }
  - { source: "CLUSTER NODES of the others", text: "{old_id}, {role}, without an address; {slot_count:plural(slot)}" }
falsepositives:
  - "A fresh spare next to a cluster with no missing node: that is isolated-node."
references:
  - "redis/redis#6391"
  - "redis/redis#2965"
fix:
  - title: "forget the old id everywhere, introduce the node, make it a replica of the same master"
    risk: disruptive
    procedure: meet-node
  - advice: |
      If the old id {old_id} owns slots ({slot_count}): stop the new server, restore nodes.conf and data in its folder (a volume
      that was not mounted, another dir or cluster-config-file), use an absolute dir in its config file, start it again.
      Only if the old id owns no slots, make all nodes forget the old id, then add the node again; it syncs by itself:
        redis-cli --cluster call {living} CLUSTER FORGET {old_id}
        redis-cli --cluster add-node {address} {living} --cluster-slave
      Its config file, {config_file}, should name an absolute dir, so that it finds its nodes.conf wherever it is started from.
tests:
  - name: a master lost its nodes.conf and kept its keys
    given:
      node: [{ node: "h:9002", id: bb, state: answered, cluster_enabled: 1, known_nodes: 1, slots_owned: 992 }]
      ghost_member: [{ id: dd, observers: 5, flags: noaddr, role: master, slot_count: 5462 }]
    expect: [{ node: "h:9002", old_id: dd }]
  - name: a master came back empty, at an address that the others have dropped
    given:
      node: [{ node: "h:9001", id: aa, state: answered, cluster_enabled: 1, known_nodes: 3, slots_owned: 5461 }]
      ghost_member: [{ id: dd, observers: 2, flags: noaddr, role: master, slot_count: 5462 }]
      member: [{ id: dd, node: node dd, role: master, slot_count: 5462 }]
      cluster_info: [{ node: "h:9001", state: fail, slots_fail: 5462 }]
    expect: [{ node: node dd, old_id: dd, address: ~ }]
  - name: it was given the nodes.conf of another cluster
    given:
      node:
        - { node: "h:9001", id: aa, state: answered, cluster_enabled: 1, known_nodes: 3, slots_owned: 5461 }
        - { node: "h:9002", id: bb, state: answered, cluster_enabled: 1, known_nodes: 3, slots_owned: 5461 }
        - { node: "h:9003", id: xx, state: answered, cluster_enabled: 1, known_nodes: 3, slots_owned: 0 }
      ghost_member: [{ id: cc, address: "h:9003", new_id: xx, observers: 2, role: replica, slot_count: 0 }]
      unknown_member:
        - { observer: "h:9003", id: aa, node: "h:9001", known_by: 2, answered: 1 }
        - { observer: "h:9003", id: bb, node: "h:9002", known_by: 2, answered: 1 }
    expect: [{ node: "h:9003", old_id: cc, how: has the nodes.conf of another cluster and knows none of these nodes }]
  - name: one that is alive elsewhere has its slots
    given:
      node: [{ node: "h:9001", id: aa, state: answered, cluster_enabled: 1, known_nodes: 3, slots_owned: 5461 }]
      ghost_member: [{ id: dd, observers: 2, flags: noaddr, role: master, slot_count: 5462 }]
      member: [{ id: dd, node: node dd, role: master, slot_count: 5462 }]
      cluster_info: [{ node: "h:9001", state: ok, slots_fail: 0 }]
    expect: []
  - name: a replica lost its nodes.conf
    given:
      node:
        - { node: "h:9001", id: aa, state: answered, cluster_enabled: 1, known_nodes: 6, slots_owned: 5461 }
        - { node: "h:9004", id: ee, state: answered, cluster_enabled: 1, known_nodes: 1, slots_owned: 0 }
      ghost_member: [{ id: dd, observers: 5, flags: noaddr, role: replica, slot_count: 0 }]
    expect: [{ node: "h:9004", old_id: dd, living: "h:9001" }]
  - name: its new id answers at the address of the old one
    given:
      node: [{ node: "h:9004", id: ee, state: answered, cluster_enabled: 1, known_nodes: 1, slots_owned: 0 }]
      ghost_member:
        - { id: d1, observers: 5, flags: noaddr, role: replica, slot_count: 0 }
        - { id: d2, address: "h:9004", new_id: ee, observers: 5, flags: fail, role: master, slot_count: 7 }
    expect: [{ node: "h:9004", old_id: d2, slot_count: 7 }]
  - name: a spare beside a complete cluster
    given:
      node: [{ node: "h:9004", id: ee, state: answered, cluster_enabled: 1, known_nodes: 1, slots_owned: 0 }]
    expect: []
  - name: a ghost, but the node has joined again
    given:
      node: [{ node: "h:9004", id: ee, state: answered, cluster_enabled: 1, known_nodes: 7, slots_owned: 0 }]
      ghost_member: [{ id: dd, observers: 5, flags: noaddr, role: replica, slot_count: 0 }]
    expect: []
