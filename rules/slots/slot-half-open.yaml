title: A slot migration is open on only one of its two nodes
severity: error
basis: observation
fix_kind: repair
key: [node, slot]
subjects: [node, peer]
confirm: 2s
sql: |
  WITH half AS (
    SELECT o.node AS node, o.direction AS direction, MIN(o.slot) AS slot, GROUP_CONCAT(o.slot) AS slots,
      COUNT(*) AS slot_count, o.peer AS peer, o.peer_id AS peer_id, COALESCE(o.owner, o.peer) AS owner,
      SUM(o.keys_here) AS keys_here, SUM(o.keys_there) AS keys_there,
      -- A source that has already lost the slot replies with MOVED instead of ASK.
      o.direction = 'migrating' AND COALESCE(o.owner, o.node) = o.node AS sends_ask
    FROM open_slot AS o
    JOIN node AS n ON n.node = o.node AND n.role = 'master'
    WHERE o.partner_open = 0 AND o.peer IS NOT NULL
    GROUP BY o.node, o.direction, o.peer_id, o.owner
  )
  SELECT h.*, h.direction AS unmatched, IIF(h.slot_count > 1, 'many', NULL) AS "case",
    IIF(h.sends_ask, h.keys_there, h.keys_here) AS stray_keys,
    CASE WHEN h.sends_ask THEN 'redirect_loop' WHEN h.keys_here = 0 THEN 'none' ELSE 'keys_hidden' END AS effect,
    IIF(NOT h.sends_ask AND h.keys_here = 0, 'warning', NULL) AS severity
  FROM half AS h
message: "Slot {slot} is stuck in the {direction} state on {node:node}: {unmatched} it"
impact: "{effect}"
words:
  unmatched:
    importing: "the source node {peer:node} is not migrating"
    migrating: "the target node {peer:node} is not importing"
  effect:
    redirect_loop: "Requests for keys that are not on the source node are redirected (ASK) to {peer:node} and fail
      there. Resharding is blocked."
    keys_hidden: "Clients cannot access the keys of the slot that are on {node:node}, and resharding is blocked."
    none: "Clients are not affected, but resharding is blocked."
explain: |
  To move a slot, the target is set to importing and the source to migrating. Then the keys are moved one by one, and
  the source redirects clients with ASK for the keys that it lacks. Here only one of the two states is set. If only the
  source is migrating, the target redirects those clients back. If only the target is importing, no client is sent
  there, so the keys on the target are inaccessible. The state is not cleared automatically. An interrupted reshard
  leaves it behind. For example, redis-trib.rb with a recent Ruby gem aborts at the first slot that holds a key.
  To check manually: CLUSTER NODES shows [42->-ID] or [42-<-ID] at the end of the node's own line. Open slots appear
  only on that line, so query every node. CLUSTER COUNTKEYSINSLOT on both nodes shows where the keys are.
evidence:
  - { source: "{node:node} CLUSTER NODES", text: "{direction} {slot}, other side {peer_id}" }
  - { source: "{peer:node} CLUSTER NODES", text: "no migration state for slot {slot}" }
  - { source: "CLUSTER COUNTKEYSINSLOT {slots:slots}", text: "{keys_here} on {node}, {keys_there} on {peer}" }
falsepositives:
  - "A reshard is running. The slot is briefly open on only one node at the start and end of its migration."
  - "The other node was removed from the cluster. See slot-open-to-gone-node."
references:
  - "redis/redis#5270"
  - "redis/redis#2251"
  - "https://redis.io/docs/latest/commands/cluster-setslot/"
fix:
  - title: "clear the migration state if only the owner holds keys of the slot"
    risk: safe
    procedure: close-open-slot
  - advice:
      - text: Only the owner holds keys of the slot, so clear the migration state.
        if: stray_keys = 0
        run: CLUSTER SETSLOT {slot} STABLE
      - text: Set the slot to importing on the target, so that clients find the keys that have already moved.
        if: [not stray_keys = 0, sends_ask]
        on: peer
        run: CLUSTER SETSLOT {slot} IMPORTING {node.id}
      - text: Do not clear the migration state, because clients would lose access to keys. Review and confirm the repair
          that moves the keys. If a key exists on both nodes, this repair keeps both values.
        if: not stray_keys = 0
        rcdoctor: fix {node} --apply --keep-both
      - text: If rcdoctor can't move the keys, set KEY_NAME to each key of the slot, and migrate that key. If the owner
          requires a password, add the AUTH option.
        if: [not stray_keys = 0, not sends_ask]
        run: CLUSTER GETKEYSINSLOT {slot} 100
      - run: MIGRATE {owner.host} {owner.port} {KEY_NAME} 0 5000
      - text: Repeat this for each of the slots {slots:slots}.
        if: not slot_count = 1
cases:
  many:
    message: "{slot_count:number} slots ({slots:slots}) are stuck in the {direction} state on {node:node}: {unmatched}
      them"
