title: A master holds keys in slots that it does not own
severity: error
basis: observation
data_loss: true
fix_kind: repair
key: [node, slots]
subjects: { node: node, slots: slots }
confirm: 2s
sql: |
  SELECT k.node AS node, k.slots AS slots, k.slot_count AS slot_count, k.keys AS keys, k.owner AS owner,
    w.host AS owner_host, w.port AS owner_port,
    CAST(k.slots AS INTEGER) AS first_slot
  FROM stray_keys AS k
  LEFT JOIN node AS w ON w.node = k.owner
  WHERE k.importing = 0 AND k.keys > 0
    -- Keys only appear to be misplaced when a master has accidentally stopped claiming their slots.
    -- The rules slot-owner-dropped and slot-uncovered report that fault.
    AND NOT EXISTS (SELECT 1 FROM slot_disowned AS d WHERE d.node = k.node)
    AND NOT EXISTS (SELECT 1 FROM slot_gap AS g WHERE g.owner = k.node)
    -- An unfinished migration can leave keys on a node that does not own their slot.
    -- If the server does not report which slots the keys are in, assume that they belong to the migration.
    AND NOT (k.hidden IS 1
      AND EXISTS (SELECT 1 FROM open_slot AS o WHERE o.direction = 'migrating' AND o.partner_open IS NOT 1))
message: "{node:node} holds {keys:plural(key)} outside its own slots (affected slots: {slots:slots})"
impact: "These keys use memory, but clients cannot access them. They reappear with stale values if their slot is
  assigned to this node again."
explain: |
  A reshard that was interrupted, or a slot that was reassigned by SETSLOT NODE while it still held keys, leaves keys
  behind. No client is redirected to them. The owner may have newer keys with the same names. redis-cli --cluster check
  passes; only --cluster-search-multiple-owners looks for this.
  To check manually: CLUSTER COUNTKEYSINSLOT for a slot that the node does not own.
evidence:
  - { source: "{node:node} CLUSTER COUNTKEYSINSLOT", text: "{keys} keys in {slots}" }
  - { source: "owner of these slots", text: "{owner}" }
falsepositives:
  - "The slot is being imported now."
references: ["valkey-io/valkey#539", "redis/redis#11589", "redis/redis#115"]
fix:
  - title: "migrate the keys to the masters that own their slots"
    risk: disruptive
    procedure: migrate-stray-keys
  - advice:
      - text: List the keys in each affected slot (the command shows the first slot). Before you move or delete any,
          check whether the slot's owner has newer keys with the same names.
        run: CLUSTER GETKEYSINSLOT {first_slot} 100
      - text: Migrate each key (KEY_NAME) to the slot's owner, unless the owner already has that key. Then clear the
          slot's migration state. If the owner requires a password, add the AUTH option.
        if: owner
        run: CLUSTER SETSLOT {first_slot} IMPORTING {owner.id}
      - run: MIGRATE {owner_host} {owner_port} {KEY_NAME} 0 5000
      - run: CLUSTER SETSLOT {first_slot} STABLE
