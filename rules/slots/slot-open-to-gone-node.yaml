title: A slot migration is stuck because a node is down or was removed
severity: error
basis: observation
fix_kind: repair
key: [node, slot]
subjects: { node: node, peer: node }
confirm: 2s
sql: |
  SELECT o.node AS node, MIN(o.slot) AS slot, GROUP_CONCAT(o.slot) AS slots, COUNT(*) AS slot_count,
    o.direction AS direction, o.peer_id AS peer_id, o.peer AS peer,
    SUM(o.keys_here) AS keys_here, o.owner AS owner, p.state AS peer_state,
    IIF(COUNT(*) > 1, 'many', NULL) AS "case"
  FROM open_slot AS o
  JOIN node AS n ON n.node = o.node AND n.role = 'master'
  LEFT JOIN node AS p ON p.node = o.peer
  LEFT JOIN member AS m ON m.id = o.peer_id
  WHERE o.peer IS NULL OR p.state = 'refused' AND m.elsewhere IS NOT 1
    OR (m.answered = 0 AND m.fail_votes * 2 > m.observers)
  GROUP BY o.node, o.peer_id, o.direction, o.owner
message: "Slot {slot} is stuck in the {direction} state on {node:node}: the other node in the migration (node ID
  {peer_id}) is down or was removed"
impact: "Clients cannot access the keys that were already migrated, and resharding is blocked."
explain: |
  A slot was being migrated when the source or target failed or was removed. redis-cli --cluster fix refuses to repair
  the slot. The correct repair depends on where the keys are. Keys that were already migrated to the failed node exist
  only there.
  To check manually: the end of the node's own line in CLUSTER NODES shows the slot in square brackets.
symptom_of: [migration]
evidence:
  - { source: "{node:node} CLUSTER NODES", text: "{direction} {slot}, other side {peer_id} ({peer})" }
  - { source: "CLUSTER COUNTKEYSINSLOT {slots:slots}", text: "{keys_here} on {node}" }
falsepositives:
  - "The other node is running but rejects rcdoctor's password."
  - "The other node is currently failing over."
references: ["redis/redis#6339", "valkey-io/valkey#245"]
fix:
  - title: "abort the migration if no keys were migrated"
    risk: safe
    procedure: close-orphaned-slot
  - advice:
      - text: If {peer} still has its data, start it, and scan again to finish the migration.
        on: peer
        server: start
      - text: If that node is permanently lost, review the repair plan. Any keys that were stored only on that node will
          be lost.
        if: peer
        rcdoctor: fix {node} --gone {peer}
      - text: >-
          One of the two nodes in the migration has left the cluster. Recover the slot's keys from that node's data
          files, then clear the migration state. After that, clients can reach only the keys that the slot's owner
          holds.
        if: not peer
        run: CLUSTER SETSLOT {slot} STABLE
        optional: true
      - text: Repeat this for each of the slots {slots:slots}.
        if: [not peer, not slot_count = 1]
cases:
  many:
    message: "{slot_count:number} slots ({slots:slots}) are stuck in the {direction} state on {node:node}: the other
      node in the migration (node ID {peer_id}) is down or was removed"
