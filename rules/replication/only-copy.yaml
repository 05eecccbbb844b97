title: A replica holds data that its master lacks
severity: critical
basis: observation
fix_kind: repair
harm: loss
blocks: [maintenance]
key: [replica]
subjects: { replica: from, master: to }
confirm: 1s
optional: [command_stat, sentinel]
sql: |
  WITH pair AS (
    SELECT c.node AS replica, c.master AS master, c.keys AS keys, m.keys AS master_keys, c.replid AS replid,
      c.offset AS offset, m.replid AS master_replid, m.offset AS master_offset, m.loaded AS loaded,
      l.syncing AS syncing, c.holds_master IN ('contained', 'superseded') AS has_all,
      -- A replica counts the flushes of its master, but only since its own start.
      c.master_flushed = 1 AND l.never_connected IS NOT 1 AS was_flushed,
      -- A replica with the master's replication ID and a lower offset may only be behind.
      (c.replid = m.replid AND c.offset <= m.offset) IS 1 AS is_behind,
      -- After a planned change of roles, the former master or its replica waits for the sync that was requested.
      l.attached IS 1 AND l.never_connected IS 1 AND m.keys > 0 AND c.node IN (
        SELECT s.node FROM command_stat AS s WHERE s.command IN ('replicaof', 'slaveof')) AS is_reassigned,
      -- A server in a chain accepts no replicas until it has synced with its own master, which may have all the data.
      c.master IN (SELECT u.node FROM replica_link AS u WHERE u.status = 'down') AS awaits_chain,
      -- A higher replication offset does not prove that the replica has extra data, because pings and Sentinel hello
      -- messages also increase the offset. Compare the key counts as well.
      m.loaded IS 'nothing' AND m.keys <> c.keys OR c.keys > m.keys
        OR c.keys < m.keys AND NOT EXISTS (SELECT 1 FROM sentinel AS s) AS has_other_keys
    FROM copy AS c
    JOIN copy AS m ON m.node = c.master AND m.place = 'memory'
    JOIN replica_link AS l ON l.node = c.node AND l.status = 'down'
    WHERE c.in_master = 'lacking'
  ),
  judged AS (
    SELECT p.*, CASE WHEN p.was_flushed THEN 'flushed'
        WHEN p.is_behind OR p.is_reassigned OR p.awaits_chain OR p.has_other_keys IS NOT 1 THEN 'unproved'
        WHEN p.has_all THEN 'only_copy' ELSE 'diverged' END AS how
    FROM pair AS p
  )
  SELECT j.*, IIF(j.how = 'unproved', 'warning', NULL) AS severity
  FROM judged AS j
  -- The replica keeps its dataset until the transfer has finished.
  WHERE j.syncing = 0 OR j.how = 'only_copy'
message: "The replica {replica:node} ({keys:plural(key)}) {how} its master {master:node} ({master_keys:plural(key)})"
impact: "The data survives only while the replication link is down. As soon as the replica reconnects, a full sync will
  overwrite the data."
words:
  how:
    flushed: is disconnected, and still holds the data that was flushed from
    unproved: may hold data that is missing from
    only_copy: holds the only copy of data that is missing from
    diverged: "has diverged, and holds data that is missing from"
explain: |
  A replica that reconnects becomes an exact copy of its master, regardless of which server has the newer data. A master
  that restarts empty, or from an older RDB file, cannot continue from the replica's replication ID and offset.
  Correcting the password, the address or the firewall therefore deletes the replica's most recent data, or its entire
  dataset.
  To check manually: compare master_replid, master_replid2, second_repl_offset and master_repl_offset in INFO
  replication on both servers.
  Key counts are not a reliable indicator, because keys are deleted and expire.
explains: [persistence/data-lost]
evidence:
  - { source: "{replica:node} INFO replication", text: "replication ID {replid}, offset {offset}" }
  - { source: "{master:node} INFO replication", text: "replication ID {master_replid}, offset {master_offset}" }
  - { source: "{master:node} INFO persistence", text: "loaded at startup: {loaded}" }
falsepositives:
  - "A cache whose old contents are no longer needed."
  - "A master that was restored from a backup on purpose."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
fix:
  - title: "promote the replica if it has the most complete data, or back up its dataset"
    risk: disruptive
    procedure: promote-best-copy
  - advice:
      - text: >-
          Save the replica's dataset before you repair the replication link, because a sync would overwrite the data.
        on: replica
        run: BGSAVE
      - text: When rdb_bgsave_in_progress is 0 and rdb_last_bgsave_status is ok, copy the RDB file to another directory.
        on: replica
        run: INFO persistence
