title: The disk may have too little space for the next save
severity: warning
basis: observation
blocks: [promotion]
key: [node]
subjects: [node]
optional: [replica_link, data_file]
sql: |
  SELECT d.node AS node, d.path AS path, d.free_bytes AS free_bytes, m.used_bytes AS used_bytes,
    d.total_bytes AS total_bytes, d.largest_file AS largest_file, d.largest_bytes AS largest_bytes,
    d.largest_holder AS holder,
    -- An RDB file is often much smaller than the dataset in memory, so only the last file shows that a save will fail.
    IIF(d.free_bytes < (SELECT MAX(COALESCE(MAX(f.bytes), 0), 1048576) FROM data_file AS f
      WHERE f.node = d.node AND f.kind IN ('rdb', 'aof-base')) AND s.persists IS NOT 0, 'too_small', NULL) AS "case",
    CASE WHEN d.largest_holder IS NOT NULL THEN 'deleted_file'
      WHEN d.largest_bytes * 2 > d.total_bytes THEN 'large_file' ELSE 'unknown' END AS used_by
  FROM disk AS d
  JOIN memory AS m ON m.node = d.node
  LEFT JOIN server_status AS s ON s.node = d.node
  LEFT JOIN config AS c ON c.node = d.node AND c.origin = 'live' AND c.name = 'repl-diskless-sync'
  -- Without persistence, a master writes an RDB file only for a disk-based full sync.
  WHERE d.free_bytes < m.used_bytes AND (s.persists IS NOT 0
    OR c.value = 'no' AND EXISTS (SELECT 1 FROM replica_link AS l WHERE d.node IN (l.node, l.master)))
message: "{node:node} uses {used_bytes:bytes} of memory, but has only {free_bytes:bytes} of free disk space in
  {path}{used_by}"
impact: "The next save or AOF rewrite fails if the new file does not fit. By default, a server with save points then
  refuses all writes."
words:
  used_by:
    deleted_file: ". The deleted file {largest_file} still uses space because {holder} has it open"
    large_file: ". The largest file is {largest_file}"
    unknown: ""
explain: |
  A save writes a new file next to the old one and replaces the old file when the new one is complete; an AOF rewrite
  does the same. The new file can be as large as the dataset in memory, although compression often makes it much
  smaller. A node that can't write is not failed over, because it still responds to its peers.
may_cause: [disk]
evidence:
  - { source: "statvfs {path}", text: "{free_bytes:bytes} of {total_bytes:bytes} free" }
  - { source: "{largest_file}", text: "{largest_bytes:bytes}" }
falsepositives:
  - "The dataset compresses well, so that its RDB file fits."
references:
  - "redis/redis#12012"
fix:
  - advice:
      - text: Make {holder} close the deleted file, which frees its space.
      - text: Delete old backups, logs and temporary files, or grow the file system. Never delete the current RDB or
          AOF.
        shell: du -xahd2 {path} | sort -h | tail
        read_only: true
      - text: "{node.volume_advice}"
cases:
  # The free space is less than the last save needed.
  too_small:
    severity: error
    breaks: [disk]
