title: A slot migration stopped before its last step
severity: critical
basis: observation
fix_kind: repair
client_effect: slots_down
key: [node, slot]
subjects: { node: node, slots: slots }
confirm: 2s
sql: |
  SELECT o.node AS node, o.slot AS slot, CAST(o.slot AS TEXT) AS slots, o.peer AS peer, n.id AS node_id,
    o.peer_id AS peer_id, o.keys_here AS keys_here, o.keys_there AS keys_there
  FROM open_slot AS o
  JOIN node AS n ON n.node = o.node AND n.role = 'master'
  -- The source already lists the target as the owner of the slot, but the target never received CLUSTER SETSLOT NODE.
  WHERE o.handed_over = 1 AND o.partner_open = 0 AND o.owner IS NULL
message: "Slot {slot} has no owner"
cause: "its migration from {peer:node} to {node:node} stopped before CLUSTER SETSLOT NODE was run on the target"
impact: "Clients are caught in a redirect loop, because {peer:node} and {node:node} each list the other node as the
  owner."
explain: |
  The last step of a slot migration is CLUSTER SETSLOT with NODE and the ID of the new owner, sent to the target first,
  then to the source. The target claims the slot with a new epoch, and announces it to all other nodes. Here only the
  source got the command: it has dropped the slot, and no node claims it.
  To check manually: the target still shows the slot as importing, and the source does not list the slot.
breaks: [agreement, slot_owners, routing]
explains: [slots/slot-owner-dropped, slots/slot-half-open]
evidence:
  - { source: "{node:node} CLUSTER NODES", text: "[{slot}-<-{peer_id}]" }
  - { source: "{peer:node} CLUSTER NODES", text: "{slot} belongs to {node}" }
  - { source: "CLUSTER COUNTKEYSINSLOT {slot}", text: "{keys_here} on {node}, {keys_there} on {peer}" }
falsepositives:
  - "A running reshard is at this step. The second sample then shows the new owner."
references: ["https://redis.io/docs/latest/commands/cluster-setslot/"]
fix:
  - title: "assign slot {slot} to {node}"
    risk: disruptive
    on: node
    run: [CLUSTER, SETSLOT, "{slot}", NODE, "{node_id}"]
    check: { gone_within: 5s }
