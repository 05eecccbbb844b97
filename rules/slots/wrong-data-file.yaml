title: A master was started with the data file of another master
severity: critical
data_loss: true
for: cluster
key: [node, other]
subjects: [node, other]
optional: [persistence]
sql: |
  WITH half AS MATERIALIZED (
    -- When a server loads keys of another master's slots at startup, the server marks the slots as importing.
    SELECT o.node AS node, o.owner AS owner, COUNT(*) AS slots, SUM(COALESCE(o.keys_here, 0)) AS keys
    FROM open_slot AS o
    WHERE o.direction = 'importing' AND o.partner_open = 0 AND o.owner IS NOT NULL
    GROUP BY o.node, o.owner
    UNION ALL
    SELECT k.node, k.owner, k.slot_count, k.keys FROM stray_keys AS k
    WHERE k.importing = 0 AND k.owner IS NOT NULL
      -- The data file cannot be the cause if the node has more misplaced keys than it loaded at startup.
      AND NOT EXISTS (SELECT 1 FROM persistence AS p WHERE p.node = k.node AND p.loaded_keys < k.keys)
  )
  SELECT a.node AS node, a.owner AS other, MAX(a.slots) AS slots,
    IIF(MAX(b.slots) >= 200, 'swapped', 'foreign') AS how
  FROM half AS a
  LEFT JOIN half AS b ON b.node = a.owner AND b.owner = a.node
  -- A reshard migrates one slot at a time, so it cannot explain misplaced keys in 200 or more slots.
  WHERE a.slots >= 200 AND (b.slots IS NULL OR b.slots < 200 OR b.node > a.node)
  GROUP BY a.node, a.owner
  UNION ALL
  -- At startup, Valkey deletes the keys in slots that other masters own, and logs the deletion.
  SELECT e.node, NULL, e.count, 'deleted'
  FROM log_event AS e
  WHERE e.kind = 'keys-of-foreign-slot' AND e.since_start = 1 AND e.count >= 200 AND e.text LIKE '%deleting%'
message: "{node:node} loaded keys from {slots:plural(slot)} owned by other masters"
cause: "{how}"
impact: "Clients cannot find these keys, because requests go to the masters that own the slots."
words:
  how:
    swapped: "the data files of two masters were swapped"
    foreign: "the node was started with the data file of another server"
    deleted: "the node deleted these keys at startup"
explain: |
  A node stores its slots in nodes.conf and its keys in the RDB file or AOF in the same directory. If a restore or a
  copy puts the files of one master into the directory of another, each master starts with keys for slots that it does
  not own, and clients can't find those keys. Versions 5.0 to 7.0 then mark thousands of slots as importing.
  To check manually: on each master, run CLUSTER COUNTKEYSINSLOT for a slot that the other master owns.
explains: [slots/slot-open-importing-only, slots/keys-in-unowned-slot, slots/slot-view-disagreement,
  persistence/data-lost]
evidence:
  - { source: "{node:node} CLUSTER COUNTKEYSINSLOT or log", text: "keys in {slots:plural(slot)} of other masters" }
falsepositives:
  - "Keys that an interrupted reshard left behind: these span few slots."
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/"]
fix:
  - advice:
      - text: Stop all writes, and back up the data files of the affected masters and their replicas.
        run: CONFIG GET dir
      - if: other
        on: other
        run: CONFIG GET dir
      - text: After the backup, stop each server that has the wrong dataset with SHUTDOWN NOSAVE. The writes that the
          server accepted since startup will be lost.
        run: SHUTDOWN NOSAVE
        optional: true
      - if: how = swapped
        on: other
        run: SHUTDOWN NOSAVE
      - text: Put each server's own RDB file or AOF directory in its data directory, leave nodes.conf unchanged, and
          start the server. Its replicas then sync the correct dataset.
