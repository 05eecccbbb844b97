title: A server writes all its data to disk every few seconds
severity: warning
basis: observation
applies: ">=7.0"
key: [node]
subjects: [node]
sql: |
  SELECT s.node AS node, s.seconds AS seconds, s.changes AS changes, m.dataset_bytes AS dataset_bytes,
    n.uptime_seconds AS uptime_seconds, c.value AS value, i.total AS saves
  FROM save_point AS s
  JOIN memory AS m ON m.node = s.node AND m.dataset_bytes > 8388608
  JOIN node AS n ON n.node = s.node
  LEFT JOIN persistence AS p ON p.node = s.node
  LEFT JOIN config AS c ON c.node = s.node AND c.name = 'save' AND c.origin = 'live'
  -- INFO reports rdb_saves only since Redis 7.0, so older servers are skipped.
  JOIN counter AS i ON i.node = s.node AND i.name = 'rdb_saves' AND i.total >= 5
  LEFT JOIN clock AS k ON k.node = s.node
  WHERE s.seconds <= 30 AND s.changes <= 1000
    AND (i.recent >= 5 OR p.saving = 1 OR k.unix_seconds - p.saved_at <= s.seconds + 1)
    -- Frequent saves are harmless if each save is fast. Report a server only if the save interval is at most 2 seconds,
    -- or if saving takes more than a quarter of the time.
    AND (s.seconds <= 2 OR p.save_seconds * 3 > s.seconds)
  GROUP BY s.node
message: '{node:node} has saved its {dataset_bytes:bytes} dataset {saves} times in {uptime_seconds:duration}. Its "save"
  setting triggers a save after only {seconds:duration} and {changes:plural(change)}'
impact: >-
  Each fork blocks clients, copy-on-write uses extra memory, and the disk is constantly busy.
explain: |
  A save point "save SECONDS CHANGES" starts a background save when that many writes have occurred within that time.
  Each save writes the entire dataset, not only what has changed. If you can't afford to lose more than a second of
  writes, use the append-only file, which writes only the changes.
  To check manually: CONFIG GET save; rdb_saves in INFO persistence (7.0+).
evidence:
  - { source: "{node:node} CONFIG GET save", text: "{value}" }
  - { node: node, info: rdb_saves }
  - { node: node, info: latest_fork_usec }
falsepositives:
  - "A server that is hardly ever written to."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/"
fix:
  - advice:
      - text: Enable the AOF, which writes only the changes, and return to the default save points. The AOF needs free
          disk space of twice the size of the dataset.
        set: appendonly yes
      - set: save "3600 1 300 100 60 10000"
