title: A server started without loading its data file
severity: error
basis: observation
blocks: [save]
data_loss: true
client_effect: keys_missing
key: [node]
subjects: [node]
optional: [log_event, command_stat]
sql: |
  SELECT n.node AS node, n.keys AS keys, d.path AS path, MAX(d.bytes) AS bytes,
    IIF(p.aof_enabled = 1, p.aof_base_bytes, NULL) AS aof_bytes,
    CASE WHEN w.node IS NOT NULL THEN 'relative_dir' WHEN d.kind = 'other-rdb' THEN 'dbfilename'
      WHEN d.kind <> 'rdb' THEN 'aof_off'
      WHEN EXISTS (SELECT 1 FROM data_file AS a
        WHERE a.node = n.node AND a.kind IN ('aof', 'aof-manifest') AND a.state = 'missing') THEN 'aof_missing'
      ELSE 'aof_empty' END AS why,
    RTRIM(d.path, REPLACE(d.path, '/', '')) AS file_dir,
    SUBSTR(d.path, LENGTH(RTRIM(d.path, REPLACE(d.path, '/', ''))) + 1) AS file_name,
    -- Another file in the directory may belong to another server, and a file that was old at the start may be unwanted.
    CASE WHEN d.kind <> 'rdb' AND d.age_seconds - n.uptime_seconds > 7 * 86400 THEN 'notice'
      WHEN d.kind = 'other-rdb' AND w.node IS NULL THEN 'warning' END AS severity
  FROM node AS n
  JOIN persistence AS p ON p.node = n.node
  JOIN data_file AS d ON d.node = n.node AND d.state = 'ok' AND d.bytes > 1000 AND d.age_seconds + 1 >= n.uptime_seconds
    -- Ages are rounded, so a file that the server wrote right after its start may seem older than the process.
    AND NOT (d.kind LIKE '%rdb' AND d.age_seconds <= n.uptime_seconds + 2 AND n.node IN (
      SELECT c.node FROM command_stat AS c WHERE c.command IN ('save', 'bgsave', 'psync', 'sync') AND c.calls > 0))
  LEFT JOIN data_file AS r ON r.node = n.node AND r.kind = 'rdb'
  LEFT JOIN config AS w ON w.node = n.node AND w.origin = 'live' AND w.name = 'dir' AND d.kind = 'other-rdb'
    AND SUBSTR(d.path, 1, LENGTH(w.value) + 1) <> w.value || '/'
  WHERE n.role = 'master' AND CASE
    -- The log shows a new AOF even after that AOF has outgrown the RDB file.
    WHEN d.kind = 'rdb' AND d.has_keys AND p.aof_enabled = 1 AND p.aof_base_bytes < 200
      AND n.node IN (SELECT e.node FROM log_event AS e WHERE e.kind = 'aof-created' AND e.since_start = 1) THEN 1
    WHEN d.kind = 'rdb' THEN p.aof_enabled = 1 AND p.aof_base_bytes < 200
      -- Include the incremental files in the AOF size, because the base file may be empty after a normal restart.
      AND (SELECT TOTAL(a.bytes) FROM data_file AS a WHERE a.node = n.node AND a.kind IN ('aof', 'aof-incr'))
        -- An AOF that is smaller than the RDB file probably lacks keys. If the AOF is the older file, it must also have
        -- under 14 bytes per key, which is the least that a key needs in an MSET command.
        < COALESCE((SELECT MIN(14 * d.keys, d.bytes) FROM data_file AS b
          WHERE b.node = n.node AND b.kind = 'aof-base' AND b.age_seconds >= d.created_seconds), d.bytes)
    -- An RDB file outside the configured path is often just a backup.
    -- Report the file only if the server started empty and no other node uses the file.
    WHEN d.kind = 'other-rdb' THEN COALESCE(p.loaded_keys, CASE r.state WHEN 'missing' THEN 0 END) = 0
      AND (p.aof_enabled = 0 OR p.aof_base_bytes < 200)
      AND NOT EXISTS (SELECT 1 FROM data_file AS u WHERE u.path = d.path AND u.kind = 'rdb')
    WHEN d.kind IN ('aof', 'aof-incr')
      THEN p.aof_enabled = 0 AND (r.state = 'missing' OR r.age_seconds > d.age_seconds + 60)
    END
  GROUP BY n.node
message: "{node:node} did not load {path} ({bytes:bytes}) at startup"
cause: "{why}"
impact: "The data in that file is not served, and may be overwritten."
words:
  why:
    relative_dir: the dir setting is a relative path, and the server was started in a different directory
    dbfilename: dbfilename points to a different file
    aof_missing: appendonly is enabled, so the server loads only the AOF, but the AOF or its manifest is missing
    aof_empty: appendonly is enabled, so the server loads only the AOF, which was empty
    aof_off: appendonly is disabled, so the server loads only the RDB file, which is older or missing
explain: |
  A server reads one file when it starts: the AOF with appendonly yes, otherwise the RDB file set by dir and dbfilename.
  If that file is missing, the server starts empty without a warning. With appendonly yes it never reads the RDB file.
  If you then restore a backup by copying dump.rdb into the directory, the server starts empty, and the first save
  overwrites dump.rdb with an empty dataset. If you enable the AOF with CONFIG SET but not in the config file, the
  server loads the old RDB file at the next start.
  To check manually: compare DBSIZE with the size of the file; the startup log does not contain "DB loaded from disk".
evidence:
  - { source: "{path}", text: "{bytes:bytes}, older than the process" }
  - { source: "{node:node} INFO persistence", text: "aof_base_size:{aof_bytes}" }
  - { source: "{node:node} INFO keyspace", text: "{keys:plural(key)}" }
falsepositives:
  - "The dump.rdb file is old and no longer needed."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/"
fix:
  - advice:
      - text: Back up the file before it is overwritten.
        shell: cp -pn {path} {path}.keep
      - text: Export any writes that you need from the running server, because restoring this file discards all writes
          since startup. Prevent a failover during the restart, because a promoted replica would overwrite the restored
          data.
      - text: If the AOF directory has files that are newer than the RDB, recover from those files instead. Back them
          up, then restore the AOF manifest that lists them.
        if: why = aof_missing
      - text: The server loads the backup only if it starts with appendonly no, and with the backup as its RDB file.
          That start discards the current dataset, and a shutdown that saves overwrites the RDB file. Afterwards, enable
          the AOF at runtime, which replaces the old AOF.
        if: why = aof_missing aof_empty
      - text: Set dir to an absolute path in the config file. At its next start, the server loads the old file instead
          of its current dataset.
        if: why = relative_dir
        config: dir {file_dir}
      - text: Make sure that the file holds this server's data, and that no other server uses it. Only then correct
          dbfilename in the config file. At its next start, the server loads that file instead of its current dataset.
        if: why = dbfilename
        config: dbfilename {file_name}
        optional: true
      - text: Enable the AOF in the config file. At its next start, the server loads the AOF instead of its current
          dataset. Don't enable it at runtime, which overwrites the existing AOF.
        if: why = aof_off
        config: appendonly yes
cases:
  reported:
    basis: observation
    sql: |
      SELECT r.node AS node, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'aof-created'
    message: "{node:node} had data, but restarted with a new, empty AOF. The server ignores its RDB file when the AOF is
      enabled"
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: Copy the RDB file to another directory now, because the next save overwrites it.
          - text: Start the server from that backup with appendonly no, then enable the AOF at runtime.
