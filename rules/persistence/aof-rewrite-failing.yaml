title: A node cannot rewrite its AOF
severity: warning
basis: observation
data_loss: true
key: [node]
subjects: [node]
sql: |
  SELECT p.node AS node, p.aof_bytes AS aof_bytes, p.aof_base_bytes AS base_bytes, d.path AS folder,
    d.free_bytes AS free_bytes, IIF(f.value + 0 >= 3, 'error', NULL) AS severity,
    -- After CONFIG SET appendonly yes, the server retries the first rewrite until it succeeds.
    IIF(s.value = '1' AND p.aof_base_bytes = 0, 'first', NULL) AS "case"
  FROM persistence AS p
  LEFT JOIN disk AS d ON d.node = p.node
  LEFT JOIN info AS f ON f.node = p.node AND f.field = 'aof_rewrites_consecutive_failures'
  LEFT JOIN info AS s ON s.node = p.node AND s.field = 'aof_rewrite_scheduled'
  WHERE p.aof_enabled = 1 AND p.aof_rewrite_status = 'err' AND COALESCE(p.aof_rewriting, 0) = 0
message: "The last AOF rewrite on {node:node} failed"
impact: "Until a rewrite succeeds, the AOF keeps growing, and restarts take longer."
explain: |
  The AOF holds every write since the last rewrite. A rewrite forks the server and writes the current dataset to a new
  file. The rewrite fails if the disk has no space for both files, there is not enough memory to fork, or the directory
  is not writable. The server tries again when the file has grown by auto-aof-rewrite-percentage, with increasing delays
  after failures.
  To check manually: aof_last_bgrewrite_status in INFO persistence is err. Also compare aof_current_size with
  aof_base_size.
symptom: true
symptom_of: [disk]
evidence:
  - { node: node, info: aof_last_bgrewrite_status }
  - { node: node, info: aof_current_size }
  - { node: node, info: aof_base_size }
  - { source: "{folder}", text: "{free_bytes:bytes} free" }
falsepositives:
  - "The next rewrite is under way already."
  - "The AOF is switched off."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/"
fix:
  - advice:
      - text: Find the cause in the log, and correct it. A rewrite needs disk space, a writable data directory, and
          memory for a fork.
        grep_log: AOF|append only|fork
      - text: "{node.volume_advice}"
      - text: Then rewrite the AOF.
        run: BGREWRITEAOF
cases:
  first:
    severity: error
    impact: "The AOF was enabled at runtime, and does not exist until a rewrite succeeds. A restart would lose data."
  reported:
    basis: observation
    sql: |
      SELECT r.node AS node, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'aof-rewrite-failed'
    message: "{node:node} can't rewrite its AOF. The error is \"{text}\""
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: Provide disk space for a second AOF and memory for a fork, then rewrite the AOF. If the last rewrite
              was killed by signal 9, memory probably ran out.
            run: BGREWRITEAOF
