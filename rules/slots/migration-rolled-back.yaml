title: Migrated keys may exist only in the RDB file of their former master
severity: warning
basis: observation
fix_kind: repair
harm: loss
blocks: [maintenance, save]
applies: ">=7.0"
for: cluster
key: [node]
subjects: [node]
optional: [log_event]
sql: |
  WITH restarted AS (
    -- A node that restarts from an RDB file loses the keys that it received after the last save.
    SELECT p.node AS node FROM persistence AS p
    -- Replication or a slot migration can restore lost keys, so skip nodes that used either since the restart.
    JOIN info AS i ON i.node = p.node AND i.field = 'total_net_repl_input_bytes' AND i.value = '0'
    WHERE p.aof_enabled = 0 AND p.loaded_keys > 0
      AND p.node NOT IN (SELECT c.node FROM command_stat AS c WHERE c.command IN ('cluster|setslot', 'restore-asking'))
      AND p.node NOT IN (SELECT t.node FROM collection AS t WHERE t.status = 'timed_out')
  ), affected AS (
    SELECT o.node AS node, t.node AS target, 'target_restarted' AS how, NULL AS log, NULL AS text
    FROM open_slot AS o
    JOIN member AS t ON o.peer_id IN (t.id, t.master_id)
    JOIN restarted AS r ON r.node = t.node
    WHERE o.direction = 'migrating' AND o.owner = o.node
      AND (o.node IN (SELECT s.node FROM restarted AS s)
        OR o.node IN (SELECT c.node FROM command_stat AS c WHERE c.command = 'migrate'))
    UNION ALL
    -- Find the nodes that deleted the keys of unowned slots at startup.
    SELECT e.node, NULL, 'deleted', e.file, e.text FROM log_event AS e
    JOIN info AS i ON i.node = e.node AND i.field = 'rdb_saves' AND i.value = '0'
    JOIN persistence AS p ON p.node = e.node AND p.aof_enabled = 0 AND p.loaded_keys IS NOT 0
    WHERE e.kind = 'keys-of-foreign-slot' AND e.since_start = 1 AND e.text LIKE '%deleting%'
  )
  SELECT a.node AS node, MIN(a.how) AS how, a.target AS target, a.log AS log, a.text AS text
  FROM affected AS a GROUP BY a.node
message: "Keys that were migrated from {node:node} may now exist only in its RDB file"
cause: "{how}"
impact: "Clients cannot read keys that exist only in the RDB file, and the next save overwrites that file."
words:
  how:
    target_restarted: "{target:node} restarted from an RDB file during the migration"
    deleted: "the node loaded keys of slots that it no longer owns, and deleted them"
explain: |
  A server writes slot ownership to nodes.conf at once, but writes keys to the RDB file only at the next save. If the
  target of a migration crashes before that save, it keeps the slots and loses the migrated keys. The source has
  already deleted these keys from memory, but they remain in its RDB file until its own next save.
  rcdoctor finds this only while a slot is still open, or if the source has restarted too. After a completed reshard,
  the servers keep no record of which keys have moved, so run BGSAVE on the target when a reshard ends.
  To check manually: compare the time of the migration with the age of the RDB file that the target loaded.
evidence:
  - { node: target, info: rdb_last_load_keys_loaded }
  - { node: node, info: rdb_last_save_time }
  - { source: "{log}", text: "{text}" }
falsepositives:
  - "The target saved after the last key had arrived, for example during a clean shutdown."
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/"]
fix:
  - title: "back up the RDB file"
    risk: safe
    procedure: back-up-rdb-file
  - advice:
      - text: Copy the RDB file of {node} to another directory now, before the next save overwrites it.
        run: CONFIG GET dir dbfilename
      - text: Load the copied RDB file into a separate standalone server. Then copy the missing keys of the migrated
          slots back to the cluster with DUMP and RESTORE. Skip keys that clients deleted on purpose.
