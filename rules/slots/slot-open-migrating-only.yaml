title: A slot is stuck in the migrating state
severity: error
fix_kind: repair
key: [node, slot]
subjects: [node, peer]
confirm: 2s
sql: |
  SELECT o.node AS node, MIN(o.slot) AS slot, GROUP_CONCAT(o.slot) AS slots, COUNT(*) AS slot_count,
    o.peer AS peer, o.peer_id AS peer_id, n.id AS node_id,
    SUM(o.keys_here) AS keys_here, SUM(o.keys_there) AS keys_there,
    IIF(COUNT(*) > 1, 'many', NULL) AS "case"
  FROM open_slot AS o
  JOIN node AS n ON n.node = o.node AND n.role = 'master'
  WHERE o.direction = 'migrating' AND o.partner_open = 0 AND o.peer IS NOT NULL
  GROUP BY o.node, o.peer_id
message: "Slot {slot} is stuck in the migrating state on {node:node}: the target node {peer:node} is not importing it"
impact: "Requests for keys that are not on the source node are redirected (ASK) to {peer:node} and fail there.
  Resharding and redis-cli --cluster fix are blocked."
explain: |
  During a slot migration the source is migrating and the target importing. When a client requests a key that the source
  no longer has, the source redirects it to the target with ASK. Here the slot is open only on the source, so the target
  redirects the client back. Usually the tool that migrated the slot crashed, or CLUSTER SETSLOT was run on one side
  only. The state is not cleared automatically.
  To check manually: CLUSTER NODES on the source shows an entry such as [42->-ID] at the end of its own line. Open slots
  appear only on that line, so query every node. CLUSTER COUNTKEYSINSLOT on both sides shows where the keys are.
explains: [clients/ask-tryagain-storm]
evidence:
  - { source: "{node:node} CLUSTER NODES", text: "[{slot}->-{peer_id}]" }
  - { source: "{peer:node} CLUSTER NODES", text: "no migration state for slot {slot}" }
  - { source: "CLUSTER COUNTKEYSINSLOT {slots:slots}", text: "{keys_here} on {node}, {keys_there} on {peer}" }
falsepositives:
  - "A reshard is running. The slot is open on both nodes, or briefly on only one at the start and end of the
    migration."
  - "The other side could not be queried, so its slot state is unknown."
  - "The target was removed from the cluster, which requires a different repair."
  - "A replica only mirrors the slot state of its master."
references:
  - "redis/redis#5270"
  - "https://redis.io/docs/latest/commands/cluster-setslot/"
  - "src/cluster.c (cluster_legacy.c from 7.2 on)"
fix:
  - title: "clear the migrating state if the target node holds no keys in the slot"
    risk: safe
    procedure: close-open-slot
  - advice:
      - text: The target holds no keys of the slot, so clear the migrating state.
        if: keys_there = 0
        run: CLUSTER SETSLOT {slot} STABLE
      - text: Set the slot to importing on the target, then review and confirm the repair that finishes the migration.
          Do not clear the migrating state, because clients would lose access to keys that have already moved.
        if: not keys_there = 0
        on: peer
        run: CLUSTER SETSLOT {slot} IMPORTING {node.id}
      - rcdoctor: fix {node} --apply --keep-both
      - text: Repeat this for each of the slots {slots:slots}.
        if: not slot_count = 1
cases:
  many:
    message: "{slot_count:number} slots ({slots:slots}) are stuck in the migrating state on {node:node}: the target node
      {peer:node} is not importing them"
