title: A master has lost its data
severity: error
basis: inferred_cause
blocks: [save]
rests_on: the number of keys, together with a flush or a restart
data_loss: true
client_effect: keys_missing
key: [node]
subjects: [node]
confirm: 2s
sql: |
  WITH owner AS MATERIALIZED (
    SELECT s.master AS node, s.slot_count AS slots, 1.0 * n.keys / s.slot_count AS density,
      COUNT(*) OVER () AS owners, ROW_NUMBER() OVER (ORDER BY 1.0 * n.keys / s.slot_count) AS place
    FROM shard AS s JOIN node AS n ON n.node = s.master AND n.state = 'answered'
    WHERE s.slot_count > 0 AND n.keys IS NOT NULL
  ),
  emptied AS (
    -- Keys are spread evenly over slots, so estimate a master's expected key count from the median keys per slot.
    SELECT o.node AS node, CAST(m.density * o.slots AS INTEGER) AS expected
    FROM owner AS o
    JOIN owner AS m ON m.place = (m.owners + 1) / 2 AND o.density * 10 < m.density AND m.density * o.slots >= 100
    UNION ALL
    -- A restarted master without keys has probably lost data if its replica used to need far more memory.
    SELECT n.node, NULL
    FROM node AS n
    JOIN member AS r ON r.master = n.node
    JOIN node AS q ON q.node = r.node AND q.uptime_seconds > n.uptime_seconds + 5
    JOIN memory AS y ON y.node = r.node AND y.peak_bytes > 2 * y.used_bytes
    WHERE n.cluster_enabled = 0 AND n.keys = 0 AND q.keys = 0
  ),
  oldest AS (SELECT MAX(o.uptime_seconds) AS seconds FROM node AS o)
  SELECT e.node AS node, n.keys AS keys, e.expected AS expected, n.uptime_seconds AS uptime_seconds,
    COALESCE(c.calls, 0) AS flushes, IIF(c.calls > 0 AND p.aof_enabled = 1, e.node, NULL) AS logged_on,
    -- If all masters were flushed equally often, a flush can't explain why this master has fewer keys.
    CASE WHEN c.calls > 0 AND (e.expected IS NULL OR EXISTS (SELECT 1 FROM owner AS w WHERE w.node NOT IN (
        SELECT f.node FROM command_stat AS f WHERE f.command = c.command AND f.calls >= c.calls
        UNION SELECT t.node FROM collection AS t WHERE t.status = 'timed_out'))) THEN 'flushed'
      -- A server that was a replica after its start got its data from a sync.
      WHEN r.received_bytes > 0 THEN NULL
      -- A partial resync proves that the master restarted with all the data of its replicas.
      WHEN a.partial_syncs > 0 AND a.full_syncs = 0 OR k.loaded = 'aof' AND p.aof_base_bytes >= 200 THEN NULL
      WHEN p.loaded_keys > 0 AND p.aof_enabled = 0 AND n.uptime_seconds + 5 < o.seconds THEN 'old_rdb'
      WHEN g.count > 1 OR n.uptime_seconds + 5 < o.seconds
        THEN IIF(v.persists = 0, 'no_persistence', 'no_files') END AS how
  FROM emptied AS e
  JOIN node AS n ON n.node = e.node
  JOIN oldest AS o
  LEFT JOIN command_stat AS c ON c.node = e.node AND c.command IN ('flushall', 'flushdb') AND c.calls > 0
  LEFT JOIN persistence AS p ON p.node = e.node
  LEFT JOIN log_event AS g ON g.node = e.node AND g.kind = 'started'
  LEFT JOIN server_status AS v ON v.node = e.node
  LEFT JOIN replication AS r ON r.node = e.node
  LEFT JOIN activity AS a ON a.node = e.node
  LEFT JOIN copy AS k ON k.node = e.node
  -- Without a flush or a restart, a low key count does not prove data loss. The keys may simply have expired.
  WHERE how IS NOT NULL
  GROUP BY e.node
message: "{node:node} has lost data and now holds {keys:plural(key)}"
cause: "{how}"
impact: "The keys are lost on the replicas too. Clients see missing keys rather than errors."
words:
  how:
    flushed: FLUSHALL or FLUSHDB was run on it
    old_rdb: it restarted from an old RDB file and has no AOF
    no_persistence: it restarted without persistence, and its replicas synced the empty dataset
    no_files: it was restarted without its data files
  event:
    empty: "{node:node} was restarted {seconds:duration} ago, and loaded no keys"
    old_rdb: "{node:node} was restarted {seconds:duration} ago from an RDB file, which replaced its replicas' data"
    stranger: "{node:node} replaced its own keys {seconds:duration} ago with those of the unrelated {master:node}"
explain: |
  A master loses its data after FLUSHALL or a restart without persistence. If systemd or a container platform restarts
  the server before a failover occurs, the node returns as an empty master, and its replicas sync the empty dataset. In
  a cluster, keys are spread over the slots by a hash, so a master with far fewer keys than expected for its slots may
  have lost data.
  To check manually: DBSIZE on each master; flushall in INFO commandstats; uptime_in_seconds of the master and its
  replicas.
explains: [slots/data-unbalanced, replication/master-restart-wipes-replicas, persistence/no-persistence-in-shard]
evidence:
  - { source: "{node:node} INFO keyspace",
      text: "{keys:plural(key)}; about {expected:number} expected, based on the other masters" }
  - { source: "{node:node} INFO",
      text: "started {uptime_seconds:duration} ago, FLUSHALL and FLUSHDB: {flushes:plural(call)}" }
falsepositives:
  - "All keys share one hash tag and are on one master, so the other masters are empty."
  - "The node is a cache that may start empty, or a new master that was started after its replicas."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/"
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
fix:
  - advice:
      - text: Suspend AOF rewrites until you have a backup. The AOF holds the flushed data only until the next rewrite.
        if: [how = flushed, logged_on]
        run: CONFIG SET auto-aof-rewrite-percentage 0
      - text: Set BACKUP_DIR to a new directory, and copy the data directory there before a save overwrites the files.
        if: how = flushed
        shell: cp -a {node.dir} {BACKUP_DIR}
      - text: In the backup, truncate the last AOF file just before the FLUSHALL or FLUSHDB. Load the backup into a
          separate server, and restore the keys from there.
        if: [how = flushed, logged_on]
      - text: Stop writes, and back up the RDB and AOF files of every node of the shard before a save or sync overwrites
          them. Then find the newest file or backup that still has the data, and restore it on the current master.
        if: not how = flushed
      - text: Stop writes, and restore the data from a backup or from a replica that was disconnected. Copy the files of
          such a replica before it syncs.
        if: [how = flushed, not logged_on]
      - text: Deny FLUSHALL and FLUSHDB to the ACL users of applications.
        if: how = flushed
      - text: After the restore, enable the AOF on the master and its replicas, and keep their data directories on
          persistent storage.
        if: not how = flushed
cases:
  # The slow log dates the flush of a large dataset, even if the keys have been refilled since.
  flushed_recently:
    basis: observation
    sql: |
      SELECT n.node AS node, COALESCE(n.keys, 0) AS keys, NULL AS expected, n.uptime_seconds AS uptime_seconds,
        f.calls AS flushes, IIF(p.aof_enabled = 1, n.node, NULL) AS logged_on, 'flushed' AS how,
        -- An application that uses several databases may flush one of them on purpose.
        IIF(f.command = 'flushdb' AND n.node IN (SELECT s.node FROM command_stat AS s WHERE s.command = 'select'),
          'warning', NULL) AS severity
      FROM slow_entry AS e
      JOIN node AS n ON n.node = e.node AND n.role = 'master'
      -- Frequent flushes are intentional.
      JOIN command_stat AS f ON f.node = e.node AND f.command = e.command AND f.calls <= 3 + n.uptime_seconds / 604800
      LEFT JOIN persistence AS p ON p.node = n.node
      WHERE e.kind = 'slow' AND e.command IN ('flushall', 'flushdb') AND e.age_seconds < 3600
        -- FLUSHALL also saves the RDB file, which can be slow without any keys.
        AND n.node IN (SELECT y.node FROM memory AS y WHERE y.peak_bytes > 4194304)
      GROUP BY n.node
  flushed_standalone:
    basis: inferred_cause
    rests_on: the count of flushes and the peak of the memory usage
    confirm: 2s
    sql: |
      SELECT n.node AS node, COALESCE(n.keys, 0) AS keys, NULL AS expected, n.uptime_seconds AS uptime_seconds,
        f.calls AS flushes, IIF(p.aof_enabled = 1, n.node, NULL) AS logged_on, 'flushed' AS how,
        -- INFO commandstats does not show when a flush happened, so after an hour of uptime the flush may be old.
        -- FLUSHDB may also have hit another database than the one whose keys a client deleted.
        IIF(n.uptime_seconds > 3600 OR f.command = 'flushdb' AND 2 <= (SELECT COUNT(*) FROM command_stat AS s
          WHERE s.node = n.node AND s.command IN ('select', 'del') AND s.calls > 0),
          IIF(n.keys > 0, 'notice', 'warning'), NULL) AS severity
      FROM node AS n
      JOIN memory AS y ON y.node = n.node
        AND y.peak_bytes - y.used_bytes > 2 * COALESCE(y.dataset_bytes, y.used_bytes) + 524288
      -- Skip servers that were flushed more than three times, because frequent flushes are intentional.
      JOIN command_stat AS f ON f.node = n.node AND f.command IN ('flushall', 'flushdb') AND f.calls BETWEEN 1 AND 3
      LEFT JOIN persistence AS p ON p.node = n.node
      WHERE n.cluster_enabled = 0 AND n.role = 'master'
        -- An application that uses several databases may flush one of them on purpose.
        AND NOT (f.command = 'flushdb' AND n.keys > 0
          AND n.node IN (SELECT s.node FROM command_stat AS s WHERE s.command = 'select'))
      GROUP BY n.node
  restarted_empty:
    title: A master restarted empty, and its replicas synced the empty dataset
    basis: observation
    for: replication
    subjects: { node: shard }
    sql: |
      SELECT n.node AS node, n.uptime_seconds AS uptime_seconds, n.keys AS keys,
        (SELECT COUNT(*) FROM replica_link AS l WHERE l.master = n.node AND l.status = 'up') AS replicas,
        MIN(r.node) AS replica, IIF(MAX(w.received_bytes) IS NULL AND e.node IS NULL, 'warning', NULL) AS severity
      FROM member AS m
      JOIN node AS n ON n.node = m.node AND n.uptime_seconds < 86400
      JOIN persistence AS p ON p.node = m.node AND COALESCE(p.loaded_keys, 0) = 0
      JOIN server_status AS v ON v.node = m.node
      LEFT JOIN copy AS o ON o.node = m.node
      LEFT JOIN replication AS h ON h.node = m.node
      JOIN replica_link AS r ON r.master = m.node AND r.status = 'up'
      LEFT JOIN log_event AS e ON e.node = m.node AND e.kind = 'started' AND e.count > 1
      LEFT JOIN replication AS w ON w.node = r.node
      LEFT JOIN persistence AS y ON y.node = r.node
      -- A master with a shorter uptime than its replica has probably restarted. The servers of a new deployment also
      -- start a few seconds apart, so ignore up to 10 seconds, unless the log confirms a restart, or the replica's
      -- received bytes can't be those of its last sync because that was empty.
      JOIN node AS q ON q.node = r.node
        AND q.uptime_seconds > n.uptime_seconds + IIF(e.node IS NULL AND y.loaded_keys IS NOT 0, 10, 0)
      -- If the server restarted as a replica and was promoted later, a full sync has restored its data.
      LEFT JOIN log_event AS s ON s.node = m.node AND s.kind = 'full-sync' AND s.since_start = 1
      -- Applications run RESTORE too, so only a complete restore by rcdoctor shows that the keys are back.
      LEFT JOIN completed_restore AS b ON b.node = m.node AND b.age_seconds <= n.uptime_seconds
      WHERE m.role = 'master' AND s.node IS NULL AND b.node IS NULL
        AND (h.replid2 GLOB '*[^0]*' AND (n.keys > 0 OR v.persists IS NOT 0)) IS NOT 1
        -- The sync has reset the replica's offset, but not its count of received bytes (7.0+), which includes pings.
        AND IIF(w.received_bytes IS NULL, v.persists = 0 AND o.loaded IS NOT 'rdb',
          w.received_bytes - w.offset > 1000 + 2 * q.uptime_seconds AND (v.persists = 0 OR o.loaded = 'nothing'
            AND r.node NOT IN (SELECT c.node FROM command_stat AS c WHERE c.command IN ('replicaof', 'slaveof'))))
        -- Report no data loss while any disconnected replica still has the data that the master lacks.
        AND NOT EXISTS (SELECT 1 FROM copy AS k WHERE k.in_master = 'lacking')
      GROUP BY m.node
    message: >-
      {node:node} was restarted {uptime_seconds:duration} ago without its data, and {replicas:plural(replica)} synced
      its empty dataset
    impact: "All data written before the restart is lost, including on the replicas. The master now has
      {keys:plural(key)}."
    evidence:
      - { node: node, info: uptime_in_seconds }
      - { node: node, config: save }
      - { node: node, config: appendonly }
      - { node: replica, info: uptime_in_seconds }
    fix:
      - advice:
          - text: Stop writes, and back up the RDB and AOF files of every node of the shard before a save or sync
              overwrites them. Then find the newest file or backup that still has the data, and restore it on the
              current master.
          - text: After the restore, enable the AOF on the master and its replicas, and keep their data directories on
              persistent storage.
          - text: If the master must run without persistence, delay its automatic restart so that a replica is promoted
              first. Set RestartSec in the systemd unit well above the failover time.
            if: not in container
  # This case covers a master that restarts at the same address without data and without nodes.conf. Redis 7.2.11 and
  # 8.8.0 flag the master as noaddr but not as FAIL, so no election starts and the replica syncs from the empty server.
  # Valkey 9.1.0 promotes the replica first, so the keys survive.
  copied_new_node:
    title: A replica lost its data by syncing with an empty master
    basis: observation
    for: cluster
    optional: [sequence]
    sql: |
      WITH emptied AS MATERIALIZED (
        SELECT n.node AS node, n.keys AS keys, r.offset AS offset, r.received_bytes AS received, r.replid2 AS replid2,
          p.changes_since_save AS changes, r.link_status AS link_status
        FROM node AS n
        JOIN persistence AS p ON p.node = n.node AND COALESCE(p.loaded_keys, n.keys) = 0
        JOIN replication AS r ON r.node = n.node
        -- A full sync with a new master resets the replication offset. A replica that has received far more data than
        -- its offset shows has therefore probably had its dataset replaced.
        WHERE r.received_bytes - r.offset > 1000 + 2 * n.uptime_seconds OR p.changes_since_save * 3 > r.offset
      ),
      lost AS (
        SELECT k.master AS node, e.node AS replica, g.slot_count AS slots
        FROM emptied AS e
        JOIN member AS m ON m.node = e.node
        JOIN ghost_member AS g ON g.id = m.master_id AND g.slot_count > 0
        JOIN copy AS k ON k.node = e.node AND k.place = 'memory'
        WHERE e.link_status = 'up'
          AND NOT EXISTS (SELECT 1 FROM copy AS o WHERE o.master = k.master AND o.in_master = 'lacking')
        UNION ALL
        -- An emptied replica may have been promoted since, so also look for masters with unusually few keys per slot.
        SELECT e.node, e.node, s.slot_count
        FROM emptied AS e
        JOIN shard AS s ON s.master = e.node
        -- A shard that is expected to hold 10 keys or fewer may be empty by chance.
        WHERE e.replid2 GLOB '*[^0]*' AND MAX(2 * e.keys, 10) * 16384
          < s.slot_count * (SELECT TOTAL(o.keys) FROM node AS o WHERE o.role = 'master')
      )
      SELECT l.node AS node, l.replica AS replica, l.slots AS slots, e.keys AS keys, e.offset AS offset,
        e.received AS received, e.changes AS changes
      FROM lost AS l JOIN emptied AS e ON e.node = l.replica
      -- Skip syncs that are known to have sent an empty dataset, because this rule reports them separately.
      WHERE l.replica NOT IN (SELECT q.node FROM sequence AS q WHERE q.kind = 'empty-copy')
      GROUP BY l.node
    message: >-
      The data in {slots:plural(slot)} is lost: {replica:node} discarded its dataset in a full sync with an empty master
    impact: "The lost data exists only in backups or in the former master's files. A failover will not restore it."
    evidence:
      - { source: "{replica:node} INFO", text: "{keys:plural(key)}, rdb_changes_since_last_save:{changes}" }
      - { source: "{replica:node} INFO", text: "total_net_repl_input_bytes:{received}, master_repl_offset:{offset}" }
    fix:
      - advice:
          - text: Find the data directory or volume of the former master, or a backup. Copy those files first, then
              restore the data from them.
          - text: Keep nodes.conf and the data files on persistent storage.
  timeline:
    title: A replica synced an empty dataset
    severity: critical
    basis: observation
    subjects: { replica: from, node: to }
    optional: [completed_restore, copy, node, persistence]
    breaks: [full_sync]
    explains: [traffic/server-gone, replication/master-restart-wipes-replicas, persistence/no-persistence-in-shard]
    sql: |
      SELECT s.peer AS node, s.node AS replica, s.first_at AS at, s.first_frame AS frame, s.file AS file
      FROM sequence AS s
      -- A restore may precede the sync, so it is enough that the master has not restarted since.
      LEFT JOIN completed_restore AS b ON b.node IN (s.peer, s.node)
        AND b.age_seconds <= (SELECT n.uptime_seconds FROM node AS n WHERE n.node = b.node)
      -- A sync from over a day ago is no longer relevant, unless the user pasted the log to have it explained.
      WHERE s.kind = 'empty-copy' AND b.node IS NULL
        -- A master that has loaded commands from its AOF was empty before its restart, too.
        AND s.peer NOT IN (SELECT k.node FROM copy AS k JOIN persistence AS p ON p.node = k.node
          WHERE k.loaded = 'aof' AND p.aof_base_bytes >= 200)
        AND (COALESCE(s.age_seconds, 0) < 86400 OR (SELECT kind FROM run) = 'pasted')
    message: "{replica:node} synced an empty dataset from {node:node} at {at:time}. That master had a new replication ID
      and no keys"
    impact: "The previous data exists only in backups, and in RDB or AOF files that have not been overwritten yet."
    evidence:
      - { source: "{node:node} to {replica:node}", text: "+FULLRESYNC with an empty file: frame {frame}" }
      - { source: "{file}", text: "full sync with a different replication ID, keys loaded: 0" }
    fix:
      - advice:
          - text: Stop writes, and back up the RDB and AOF files of every node of the shard before a save or sync
              overwrites them. Then find the newest file or backup that still has the data, and restore it on the
              current master.
          - text: After the restore, enable the AOF on the master and its replicas, and keep their data directories on
              persistent storage.
  # No server records how many keys a restart or a sync has discarded, so this case holds for a dataset of any size.
  replaced:
    title: A dataset was replaced, and keys may be lost
    severity: warning
    basis: inference
    rests_on: the history of the servers, which does not show how many keys the earlier dataset had
    client_effect: none
    confirm: 2s
    optional: [log_event, command_stat, client, completed_restore]
    sql: |
      WITH called AS MATERIALIZED (
        SELECT c.node AS node, MAX(c.command IN ('replicaof', 'slaveof', 'cluster|replicate', 'cluster')) AS moved,
          MAX(c.command IN ('replicaof', 'slaveof', 'cluster|addslots', 'cluster|addslotsrange')) AS led,
          MAX(c.command IN ('cluster|setslot', 'cluster|syncslots', 'cluster|migration', 'cluster|failover',
            'cluster|replicate')) AS resharded, MAX(c.command = 'config|resetstat') AS reset
        FROM command_stat AS c WHERE c.calls > 0 GROUP BY c.node
      ),
      -- The masters that have not been replicas since their start, and so have not taken over from any other server.
      founder AS MATERIALIZED (
        SELECT n.*, k.loaded AS loaded, p.aof_enabled AS aof_enabled, p.changes_since_save AS changes,
          a.partial_syncs AS partial_syncs, a.partial_syncs_refused AS refused, v.persists AS persists
        FROM node AS n
        JOIN replication AS r ON r.node = n.node AND r.role = 'master'
          AND COALESCE(r.received_bytes = 0, r.replid2 NOT GLOB '*[^0]*')
        JOIN copy AS k ON k.node = n.node
        JOIN persistence AS p ON p.node = n.node AND p.loading IS NOT 1
        JOIN activity AS a ON a.node = n.node
        JOIN server_status AS v ON v.node = n.node
        WHERE n.node NOT IN (SELECT c.node FROM called AS c WHERE c.reset)
          AND n.node NOT IN (SELECT b.node FROM completed_restore AS b WHERE b.age_seconds <= n.uptime_seconds)
          -- replication/only-copy reports the data that a replica still has, also at the end of a chain.
          AND n.node NOT IN (SELECT o.master FROM copy AS o WHERE o.in_master = 'lacking' AND o.master IS NOT NULL)
          AND NOT (n.cluster_enabled IS 0 AND EXISTS (
            SELECT 1 FROM copy AS o JOIN replica_link AS l ON l.node = o.master WHERE o.in_master = 'lacking'))
      ),
      -- The replicas that asked such a master to continue an earlier history, and got its new one instead.
      overwritten AS MATERIALIZED (
        SELECT f.node AS node, MAX(y.changes_since_save > f.changes) AS had_writes
        FROM founder AS f
        JOIN replica_link AS l ON l.master = f.node AND l.status = 'up'
        JOIN node AS q ON q.node = l.node AND q.uptime_seconds > f.uptime_seconds
        JOIN persistence AS y ON y.node = l.node
        LEFT JOIN called AS c ON c.node = l.node
        -- A server that was just made a replica has a history of its own too.
        WHERE f.refused > 0 AND f.partial_syncs = 0 AND (c.moved IS NOT 1 OR f.loaded = 'rdb'
          OR q.uptime_seconds > f.uptime_seconds + 10 AND y.changes_since_save > f.changes AND f.cluster_enabled = 0)
        GROUP BY f.node
      )
      SELECT f.node AS node, NULL AS master, f.uptime_seconds AS seconds, f.keys AS keys,
        IIF(f.loaded = 'rdb', 'old_rdb', 'empty') AS event,
        -- If all servers were started together, and without persistence, nothing suggests that there were keys.
        IIF(o.node IS NULL AND s.node IS NULL AND f.persists = 0
          AND (SELECT MAX(q.uptime_seconds) FROM node AS q) <= f.uptime_seconds + 2, 'notice', NULL) AS severity
      FROM founder AS f
      LEFT JOIN overwritten AS o ON o.node = f.node
      LEFT JOIN called AS c ON c.node = f.node
      LEFT JOIN log_event AS s ON s.node = f.node AND s.kind = 'started' AND s.count > 1
      WHERE f.uptime_seconds < 3600 AND CASE
        -- Since 7.0, replicas continue without a full sync if the RDB file is as new as their data.
        WHEN f.loaded = 'rdb' THEN o.node IS NOT NULL AND f.aof_enabled = 0 AND f.version_num >= 70000
        WHEN f.loaded <> 'nothing' AND f.persists IS NOT 0 THEN 0
        -- An empty AOF, or the RDB file of a clean shutdown, is usually that of an empty dataset.
        WHEN f.aof_enabled = 1 OR f.persists AND f.node IN (SELECT e.node FROM log_event AS e WHERE e.kind = 'stopped')
          THEN o.had_writes
        -- A cluster node that owns slots without having been assigned any has them from an earlier run.
        ELSE o.node IS NOT NULL OR s.node IS NOT NULL AND f.slots_owned IS NOT 0
          OR f.slots_owned > 0 AND f.version_num >= 70000 AND c.led + c.resharded = 0 END
      UNION ALL
      SELECT l.node, f.node, k.age_seconds, f.keys, 'stranger', NULL
      FROM founder AS f
      JOIN replica_link AS l ON l.master = f.node AND l.status = 'up'
      JOIN called AS c ON c.node = l.node AND c.led AND NOT c.resharded
      JOIN node AS q ON q.node = l.node
      JOIN persistence AS y ON y.node = l.node
      JOIN replication AS w ON w.node = l.node
      JOIN client AS k ON k.node = l.node AND k.kind = 'master' AND k.age_seconds < 3600
      -- A replica that is older than its master, and connected at once, has only seen that master restart.
      WHERE f.partial_syncs = 0 AND (q.uptime_seconds <= f.uptime_seconds + 1 OR k.age_seconds + 10 < f.uptime_seconds)
        -- The replica has run writes that can't have come from this master.
        AND (y.changes_since_save * 3 > w.offset OR EXISTS (
          SELECT 1 FROM command_stat AS own
          WHERE own.node = l.node
            AND own.command IN ('set', 'mset', 'hset', 'hmset', 'lpush', 'rpush', 'sadd', 'zadd', 'xadd')
            AND own.calls > (SELECT TOTAL(m.calls) FROM command_stat AS m WHERE m.node = f.node
              AND (m.command = own.command
                OR m.command IN ('setex', 'psetex', 'getset', 'incrbyfloat', 'hincrbyfloat')))))
      GROUP BY l.node
    message: "{event}"
    impact: "Any keys that only the earlier dataset had are lost, on the replicas too. The master now has
      {keys:plural(key)}."
    evidence:
      - { node: node, info: uptime_in_seconds }
      - { node: node, info: rdb_last_load_keys_loaded }
      - { node: master, info: master_replid2 }
    fix:
      - advice:
          - text: Check whether the application misses keys. If it does, back up the RDB and AOF files of every node of
              the shard before a save overwrites them, and restore the keys from the newest file that still has them.
          - text: If {node:node} was made a replica by mistake, detach it from {master:node} before you restore its
              keys, and keep the replica role out of its config file.
            if: event = stranger
