title: A replica has a stale slot migration state
severity: warning
basis: observation
applies: ">=7.2"
key: [node, slot]
subjects: [node, master]
confirm: 2s
sql: |
  SELECT o.node AS node, o.slot AS slot, o.direction AS direction, o.peer_id AS peer_id, m.master AS master
  FROM open_slot AS o
  JOIN member AS m ON m.node = o.node AND m.role = 'replica'
  JOIN node AS n ON n.node = m.master AND n.state = 'answered' AND n.role = 'master'
  WHERE NOT EXISTS (SELECT 1 FROM open_slot AS p WHERE p.node = m.master AND p.slot = o.slot)
message: "The replica {node:node} lists slot {slot} as {direction}, but its master {master:node} does not"
impact: "If this replica is promoted, the slot will be stuck in an unfinished migration."
explain: |
  Since Valkey 8 the slot migration state is replicated, so that a reshard survives a failover. A replica that missed
  the end of a migration keeps the slot open. The state on the master is authoritative.
  To check manually: run CLUSTER NODES on the replica and its master, and compare the ends of the lines marked myself.
evidence:
  - { source: "{node:node} CLUSTER NODES", text: "{direction} {slot}, other side {peer_id}" }
  - { source: "{master:node} CLUSTER NODES", text: "no migration state for slot {slot}" }
falsepositives:
  - "A reshard is running: the replica is a moment behind."
  - "The slot is also open on the master. In that case, the problem is on the master."
references: ["valkey-io/valkey#1664", "valkey-io/valkey#998"]
fix:
  - advice:
      - text: Clear the slot's migration state on the master, which replicates the change.
        on: master
        run: CLUSTER SETSLOT {slot} STABLE
      - text: If the replica still lists the migration, restart the replica.
        server: restart
        optional: true
