title: A slot is stuck in the importing state
severity: error
fix_kind: repair
key: [node, slot]
subjects: [node, peer]
confirm: 2s
sql: |
  SELECT o.node AS node, MIN(o.slot) AS slot, GROUP_CONCAT(o.slot) AS slots, COUNT(*) AS slot_count,
    o.peer AS peer, o.peer_id AS peer_id, COALESCE(o.owner, o.peer) AS owner,
    w.host AS owner_host, w.port AS owner_port, SUM(o.keys_here) AS keys_here, SUM(o.keys_there) AS keys_there,
    IIF(COUNT(*) > 1, 'many', NULL) AS "case"
  FROM open_slot AS o
  JOIN node AS n ON n.node = o.node AND n.role = 'master'
  LEFT JOIN node AS w ON w.node = COALESCE(o.owner, o.peer)
  WHERE o.direction = 'importing' AND o.partner_open = 0 AND o.peer IS NOT NULL
    -- A node that imports 200 or more slots at once has probably loaded another master's data file.
    -- The rule wrong-data-file reports that fault.
    AND (SELECT COUNT(*) FROM (
      SELECT 1 FROM open_slot AS a WHERE a.node = o.node AND a.direction = 'importing' LIMIT 200
    )) < 200
  GROUP BY o.node, o.peer_id, o.owner
message: "Slot {slot} is stuck in the importing state on {node:node}: the source node {peer:node} is not migrating it"
impact: "Clients cannot access any keys that were already migrated to {node:node}, and resharding is blocked."
explain: |
  To move a slot, the target is set to importing and the source to migrating. Then the keys are moved one by one. While
  both states are set, the source redirects clients to the target with ASK, so keys that have moved are still found.
  Here only the importing state is left. The owner is not migrating the slot and never redirects, so keys already on the
  importing node are inaccessible to clients. An interrupted reshard leaves this state behind. For example,
  redis-trib.rb with a recent Ruby gem aborts at the first slot that holds a key.
  To check manually: CLUSTER NODES on the importing node shows an entry such as [42-<-ID] at the end of its own line,
  and CLUSTER COUNTKEYSINSLOT shows whether the node holds keys in the slot. If there are no keys, clearing the state
  has no other effect.
explains: [clients/ask-tryagain-storm]
evidence:
  - { source: "{node:node} CLUSTER NODES", text: "[{slot}-<-{peer_id}]" }
  - { source: "{peer:node} CLUSTER NODES", text: "no migration state for slot {slot}" }
  - { source: "CLUSTER COUNTKEYSINSLOT {slots:slots}", text: "{keys_here} on {node}, {keys_there} on {peer}" }
falsepositives:
  - "A reshard is running. The slot is open on both nodes, or briefly on only one at the start and end of the
    migration."
  - "The other side could not be queried, so its slot state is unknown."
  - "The source was removed from the cluster, which requires a different repair."
  - "A replica only mirrors the slot state of its master."
references:
  - "redis/redis#5270"
  - "redis/redis#2251"
  - "https://redis.io/docs/latest/commands/cluster-setslot/"
  - "src/cluster.c (cluster_legacy.c from 7.2 on)"
fix:
  - title: "clear the importing state if the target node holds no keys in the slot"
    risk: safe
    procedure: close-open-slot
  - advice:
      - text: The node holds no keys of the slot, so clear the importing state.
        if: keys_here = 0
        run: CLUSTER SETSLOT {slot} STABLE
      - text: List the slot's keys on the importing node. Move them to {owner} before you clear the importing state, or
          clients will not find them.
        if: not keys_here = 0
        run: CLUSTER GETKEYSINSLOT {slot} 100
      - text: If a key exists on both nodes, review and confirm the repair that keeps both values.
        if: not keys_here = 0
        rcdoctor: fix {node} --apply --keep-both
      - text: Set KEY_NAME to each remaining key, migrate that key, and scan again. If the owner requires a password,
          add the AUTH option.
        if: not keys_here = 0
        run: MIGRATE {owner_host} {owner_port} {KEY_NAME} 0 5000
      - text: Repeat this for each of the slots {slots:slots}.
        if: not slot_count = 1
cases:
  many:
    message: "{slot_count:number} slots ({slots:slots}) are stuck in the importing state on {node:node}: the source node
      {peer:node} is not migrating them"
