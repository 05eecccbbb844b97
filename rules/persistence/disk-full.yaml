title: A server can't save because its disk is full
severity: warning
basis: observation
blocks: [promotion, start, restart]
key: [node]
subjects: [node]
topics: [MISCONF, EXECABORT, script_rejected]
optional: [data_file, log_event, persistence, server_status]
sql: |
  WITH failing AS (
    SELECT p.* FROM persistence AS p WHERE 'err' IN (p.save_status, p.aof_write_status, p.aof_rewrite_status)
  )
  SELECT n.node AS node, COALESCE(d.path, c.value, 'DIR') AS folder, d.free_bytes AS free_bytes,
    d.free_inodes AS free_inodes, e.text AS text, e.file AS log, d.largest_file AS largest_file,
    d.largest_bytes AS largest_bytes, d.largest_holder AS holder, n.state = 'refused' AS stopped,
    CASE WHEN d.free_inodes < 20 THEN 'no_inodes' WHEN e.text LIKE '%quota%' THEN 'quota'
      WHEN d.free_bytes * 10 > d.total_bytes * 9 AND p.aof_write_status = 'err' THEN 'thin_pool'
      ELSE 'full' END AS what,
    CASE WHEN d.largest_holder IS NOT NULL THEN 'deleted_file'
      WHEN d.total_bytes < 4 * (SELECT SUM(t.bytes) FROM data_file AS t
        WHERE t.node = n.node AND t.kind = 'temp' AND t.age_seconds > 600) THEN 'temp_files'
      WHEN d.largest_bytes * 2 > d.total_bytes THEN 'large_file' ELSE 'unknown' END AS used_by,
    -- A cache outside a cluster writes to its disk only for a full sync or a manual save.
    IIF(v.persists = 0 AND n.cluster_enabled = 0, 'cache', NULL) AS "case",
    IIF(v.persists = 0 AND n.cluster_enabled = 0, NULL, 'critical') AS severity
  FROM node AS n
  LEFT JOIN failing AS p ON p.node = n.node
  LEFT JOIN server_status AS v ON v.node = n.node
  LEFT JOIN disk AS d ON d.node = n.node
  LEFT JOIN config AS c ON c.node = n.node AND c.origin = 'live' AND c.name = 'dir'
  -- Trust a logged "disk full" error for as long as saves fail.
  -- The disk may not look full, because the server deletes the temporary file after a failed save.
  LEFT JOIN log_event AS e ON e.node = p.node AND e.kind = 'disk-full' AND e.since_start IS NOT 0
    AND NOT EXISTS (SELECT 1 FROM log_event AS k WHERE k.node = e.node AND k.kind = 'saved' AND k.last_at > e.last_at)
  WHERE e.kind IS NOT NULL OR d.free_inodes < 20
    OR d.free_bytes < 65536 AND n.state = 'refused'
    -- Assume a full disk if saves fail with less than 1 MB free, because the server logs no reason for a short write.
    OR d.free_bytes < 1048576 AND p.node IS NOT NULL
  GROUP BY n.node
message: "{node:node} can't save because the disk that holds {folder} {what}{used_by}"
impact: "A master refuses writes until a save succeeds. Changes since the last successful save exist only in memory."
words:
  what:
    full: is full
    no_inodes: "has no inodes left (too many files)"
    quota: has reached its quota
    thin_pool: is backed by a thin pool that is full
  used_by:
    deleted_file: ". The deleted file {largest_file} still uses space because {holder} has it open"
    temp_files: ". Old temp-* files from aborted saves are using the space"
    large_file: ". The largest file is {largest_file}"
    unknown: ""
explain: |
  A save writes a new file next to the old one, so there must be room for both. If the save fails, the new file is
  removed, so df shows free space again, although not enough for a save. A disk can also run out of inodes (each file
  uses one) while df still shows plenty of room.
  To check manually: "No space left on device" in the server's log.
breaks: [startup, disk]
explains: [host/disk-nearly-full, clients/commands-refused, persistence/aof-corrupt]
evidence:
  - { source: "{log}", text: "{text}" }
  - { source: "{folder}", text: "{free_bytes:bytes} free now" }
  - { source: "{folder}", text: "{free_inodes:plural(inode)} free now" }
  - { source: "{largest_file}", text: "{largest_bytes:bytes}" }
falsepositives:
  - "A disk that was full earlier. It is reported only while saves still fail."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/"
fix:
  - advice:
      - text: Make {holder} close the deleted file, which frees its space.
      - text: Delete old backups, logs and temporary files, or grow the file system. Never delete the current RDB or
          AOF.
        if: what = full
        shell: du -xahd2 {node.dir} | sort -h | tail
        read_only: true
      - text: Find the directory with the most files, and delete those that are not needed. Never delete the current RDB
          or AOF.
        if: what = no_inodes
        shell: du --inodes -xd2 {node.dir} | sort -n | tail
        read_only: true
      - text: Raise the disk quota, or delete old backups and logs. Never delete the current RDB or AOF.
        if: what = quota
      - text: Extend the thin pool that holds the file system.
        if: what = thin_pool
      - text: "{node.volume_advice}"
      - text: Then save the dataset. A successful save clears the error.
        if: not stopped
        run: BGSAVE
      - text: Then start the server.
        if: stopped
        server: start
cases:
  cache:
    impact: "Clients are not affected, because persistence is off. A full sync that needs an RDB file will fail."
  reported:
    severity: critical
    basis: observation
    sql: |
      SELECT r.node AS node, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'disk-full'
    message: The disk of {node:node} is full. The error is "{text}"
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: Delete old backups, logs and temporary files, or grow the file system. Never delete the current RDB or
              AOF.
          - text: Then save the dataset. Don't restart the server before a save has succeeded.
            run: BGSAVE
