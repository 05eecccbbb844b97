title: A master was started with the data file of another master
severity: critical
basis: observation
blocks: [save]
data_loss: true
for: cluster
key: [node, other]
subjects: [node, other]
optional: [persistence]
sql: |
  WITH misplaced AS MATERIALIZED (
    -- When a server loads keys of another master's slots at startup, the server marks the slots as importing.
    SELECT o.node AS node, o.owner AS owner, COUNT(*) AS slots, SUM(o.keys_here) AS keys
    FROM open_slot AS o
    WHERE o.direction = 'importing' AND o.partner_open = 0 AND o.owner IS NOT NULL
    GROUP BY o.node, o.owner
    UNION ALL
    SELECT k.node, k.owner, k.slot_count, k.keys FROM stray_keys AS k WHERE k.importing = 0 AND k.owner IS NOT NULL
  ),
  loaded AS MATERIALIZED (
    SELECT m.node AS node, m.owner AS owner, m.slots AS slots
    FROM misplaced AS m
    JOIN node AS n ON n.node = m.node AND n.role = 'master' AND n.slots_owned IS NOT 0
    LEFT JOIN persistence AS p ON p.node = m.node
    -- A reshard migrates one slot at a time, so it cannot explain misplaced keys in 200 or more slots.
    WHERE m.slots >= 200
      -- A node's own file from before a reshard also has keys of other masters, but its other keys are in place.
      -- The file of a standalone server has keys of all masters.
      AND (SELECT SUM(o.keys) * 10 > COALESCE(p.loaded_keys, n.keys) * 9
          OR COUNT(DISTINCT o.owner) >= MAX(2, (SELECT COUNT(*) - 1 FROM shard))
        FROM misplaced AS o WHERE o.node = m.node AND o.keys > 0)
      AND m.keys <= COALESCE(p.loaded_keys, m.keys)
  )
  SELECT a.node AS node, a.owner AS other, MAX(a.slots) AS slots, IIF(b.node IS NULL, 'foreign', 'swapped') AS how
  FROM loaded AS a
  LEFT JOIN loaded AS b ON b.node = a.owner AND b.owner = a.node
  WHERE b.node IS NULL OR b.node > a.node
  GROUP BY a.node, a.owner
  UNION ALL
  -- Valkey and Redis 8.6 delete the keys of other masters' slots at startup, and log the deletion.
  -- Valkey 9.0.3 and 9.1.0 log the same line when a promoted replica discards an unfinished import.
  SELECT e.node, NULL, e.count, 'deleted'
  FROM log_event AS e
  JOIN node AS n ON n.node = e.node AND n.slots_owned IS NOT 0
  JOIN persistence AS p ON p.node = e.node
    AND (n.keys * 10 < p.loaded_keys OR e.count > 8192 AND n.keys < p.loaded_keys)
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
breaks: [migration]
explains: [slots/slot-half-open, slots/keys-in-unowned-slot, slots/slot-view-disagreement, persistence/data-lost,
  slots/migration-rolled-back]
evidence:
  - { source: "{node:node} CLUSTER COUNTKEYSINSLOT or log", text: "keys in {slots:plural(slot)} of other masters" }
falsepositives:
  - "Keys that an interrupted reshard left behind: these span few slots."
  - "The node's own data file is older than a reshard that moved nearly all of its keys away."
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/"]
fix:
  - advice:
      - text: Stop all writes. Copy the data files of the affected masters and their replicas to another directory. This
          command shows where the files are.
        run: CONFIG GET dir
      - if: other
        on: other
        run: CONFIG GET dir
      - if: not in files
        rcdoctor: backup {node} backup-{node.port}
      - text: Disable failover in the affected shards. Otherwise, a replica with the wrong dataset would be promoted
          while its master is stopped, and would overwrite the restored data.
        on: node.shard
        run: CONFIG SET cluster-slave-no-failover yes
      - if: how = swapped
        on: other.shard
        run: CONFIG SET cluster-slave-no-failover yes
      - text: After the backup, stop each master that has the wrong dataset with SHUTDOWN NOSAVE. The writes that the
          server accepted since startup will be lost.
        run: SHUTDOWN NOSAVE
        optional: true
      - if: how = swapped
        on: other
        run: SHUTDOWN NOSAVE
      - text: Copy each master's own RDB file or AOF directory to its data directory, leave nodes.conf unchanged, and
          start the server. When its replicas have synced, set cluster-slave-no-failover back to no.
cases:
  without_log:
    title: A master has discarded nearly all the keys that it loaded at startup
    severity: warning
    basis: inference
    rests_on: the number of keys that were loaded and that are left
    key: [node, loaded_keys]
    subjects: [node]
    optional: [server_log]
    sql: |
      SELECT n.node AS node, p.loaded_keys AS loaded_keys, n.keys AS keys, NULL AS other, NULL AS how
      FROM node AS n
      JOIN persistence AS p ON p.node = n.node AND p.loaded_keys >= 200
      WHERE n.slots_owned > 0 AND n.node NOT IN (SELECT l.node FROM server_log AS l)
        AND 10 * (n.keys + (SELECT TOTAL(i.value) FROM info AS i
          WHERE i.node = n.node AND i.field IN ('expired_keys', 'evicted_keys'))) < p.loaded_keys
        AND n.node NOT IN (SELECT c.node FROM command_stat AS c
          WHERE c.command IN ('del', 'unlink', 'flushall', 'flushdb', 'migrate'))
    message: "{node:node} loaded {loaded_keys:plural(key)} at startup but has only {keys:number}, although no client has
      run DEL or FLUSHALL"
    impact: "The server may have been started with another master's data file, and deleted the keys of foreign slots."
    evidence: [{ node: node, info: rdb_last_load_keys_loaded }]
    breaks: []
    explains: []
    fix:
      - advice:
          - text: Copy the data files to another directory now, before the next save overwrites them. Then look for the
              deletion in the log.
            grep_log: I have keys for slot
