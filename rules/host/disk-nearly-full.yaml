title: The disk has too little space for the next save
severity: error
blocks: [promotion]
key: [node]
subjects: [node]
optional: [replica_link]
sql: |
  SELECT d.node AS node, d.path AS path, d.free_bytes AS free_bytes, m.used_bytes AS used_bytes,
    d.total_bytes AS total_bytes, d.largest_file AS largest_file, d.largest_bytes AS largest_bytes,
    d.largest_holder AS holder,
    -- If over half of the disk is free, a compressed RDB file may still fit, so the finding is only a warning.
    -- The same applies to a server that needs no disk as a master.
    IIF(d.free_bytes * 2 > d.total_bytes OR s.persists = 0 AND c.value = 'yes', 'warning', NULL) AS severity,
    CASE WHEN d.largest_holder IS NOT NULL THEN 'deleted_file'
      WHEN d.largest_bytes * 2 > d.total_bytes THEN 'large_file' ELSE 'unknown' END AS used_by
  FROM disk AS d
  JOIN memory AS m ON m.node = d.node
  LEFT JOIN server_status AS s ON s.node = d.node
  LEFT JOIN config AS c ON c.node = d.node AND c.origin = 'live' AND c.name = 'repl-diskless-sync'
  -- Without persistence, a server writes its data to disk only for a full sync.
  WHERE d.kind <> 'tmpfs'
    AND (s.persists IS NOT 0 OR EXISTS (SELECT 1 FROM replica_link AS l WHERE d.node IN (l.node, l.master)))
    -- During a save or an AOF rewrite, the disk holds both the old and the new file.
    -- Each file can be as large as the dataset.
    AND d.free_bytes < 2 * m.used_bytes AND (d.free_bytes < m.used_bytes OR d.free_bytes * 2 < d.total_bytes)
message: "{node:node} holds {used_bytes:bytes} of data, but has only {free_bytes:bytes} of free disk space in
  {path}{used_by}"
impact: "The next save or AOF rewrite may fail. With stop-writes-on-bgsave-error, a failed save makes the node refuse
  all writes."
words:
  used_by:
    deleted_file: ". The deleted file {largest_file} still uses space because {holder} has it open"
    large_file: ". The largest file is {largest_file}"
    unknown: ""
explain: |
  A save writes a new file next to the old one and replaces the old file when the new one is complete; an AOF rewrite
  does the same. So the disk needs room for about twice the data. When the disk fills up, saves fail, and from then on
  the server refuses writes (MISCONF) or, with an AOF, stops altogether. A node that can't write is not failed over,
  because it still responds to its peers.
breaks: [disk]
evidence:
  - { source: "statvfs {path}", text: "{free_bytes:bytes} of {total_bytes:bytes} free" }
  - { source: "{largest_file}", text: "{largest_bytes:bytes}" }
falsepositives:
  - "A small database on a small disk with enough space."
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
