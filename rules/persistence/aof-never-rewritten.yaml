title: An append-only file is far larger than the dataset
severity: warning
basis: observation
key: [node]
subjects: [node]
sql: |
  SELECT p.node AS node, p.aof_bytes AS aof_bytes, m.dataset_bytes AS dataset_bytes, c.value AS percentage,
    (SELECT p.aof_bytes * 100 / d.total_bytes FROM disk AS d WHERE d.node = p.node) AS share_percent
  FROM persistence AS p
  JOIN memory AS m ON m.node = p.node
  JOIN config AS c ON c.node = p.node AND c.name = 'auto-aof-rewrite-percentage' AND c.origin = 'live'
  WHERE p.aof_enabled = 1 AND COALESCE(p.aof_rewriting, 0) = 0 AND p.aof_rewrite_status = 'ok'
    AND p.aof_bytes > 67108864 AND p.aof_bytes > 8 * m.dataset_bytes
    AND (c.value = '0' OR CAST(c.value AS INTEGER) > 500)
message: >-
  The AOF of {node:node} has grown to {aof_bytes:bytes} for {dataset_bytes:bytes} of data. It is not being rewritten,
  because auto-aof-rewrite-percentage is {percentage}
impact: "The AOF fills the disk, and loading it after a restart can take minutes instead of seconds."
explain: |
  The append-only file grows with each write. A rewrite creates a new file from the current dataset. The server starts a
  rewrite when the file has grown by auto-aof-rewrite-percentage since the last rewrite. A value of 0 disables automatic
  rewrites.
  To check manually: aof_current_size in INFO persistence versus used_memory_dataset.
explains: [persistence/loading-long]
may_cause: [persistence/disk-full]
evidence:
  - { node: node, info: aof_current_size }
  - { node: node, config: auto-aof-rewrite-percentage }
falsepositives:
  - "Rewrites are started by cron at night."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/"
fix:
  - advice:
      - text: Rewrite the AOF now, and enable automatic rewrites. A rewrite needs memory for a fork and disk space for
          the new file.
        run: BGREWRITEAOF
      - set: auto-aof-rewrite-percentage 100
