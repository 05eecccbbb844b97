title: The append-only file of a running node was deleted
severity: critical
basis: observation
data_loss: true
obstacles: [data_not_loaded]
key: [node]
subjects: [node]
confirm: 2s
sql: |
  SELECT f.node AS node, f.path AS path, n.keys AS keys, IIF(n.role = 'replica', 'replica', NULL) AS "case"
  FROM data_file AS f
  JOIN node AS n ON n.node = f.node AND n.state = 'answered'
    -- Skip servers with an uptime of 0, which are not running and are known only from a config file.
    AND COALESCE(n.uptime_seconds, 1) > 0
  JOIN config AS c ON c.name = 'appendonly' AND c.node = f.node AND c.origin = 'live' AND c.value = 'yes'
  WHERE f.state = 'missing' AND f.kind = CASE WHEN n.version_num >= 70000 THEN 'aof-manifest' ELSE 'aof' END
    -- Skip nodes with a running or scheduled AOF rewrite.
    -- After CONFIG SET appendonly yes, the AOF exists only when the first rewrite has finished.
    AND f.node NOT IN (SELECT i.node FROM info AS i WHERE i.value = '1'
      AND i.field IN ('aof_rewrite_in_progress', 'aof_rewrite_scheduled'))
message: "{node:node} writes to an append-only file that no longer exists: {path} was deleted while open"
impact: >-
  At the next restart, the node will lose its {keys:plural(key)}, and its replicas will be emptied too.
explain: |
  A deleted file remains writable as long as a process has it open, so the server keeps writing, reports
  aof_last_write_status:ok, and detects no error. The data is lost as soon as the process exits.
  Clean-up scripts and a mount over the data directory are the usual causes.
  To check manually: ls -l /proc/PID/fd shows "(deleted)" after the file.
evidence:
  - { source: "files of {node:node}", text: "{path} is missing" }
  - { node: node, config: appendonly }
  - { node: node, info: aof_last_write_status }
falsepositives:
  - "Persistence is off. In that case, no such file is expected."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/"
fix:
  - advice:
      - text: Write a new AOF. Don't restart the server yet, because its data is only in memory.
        run: BGREWRITEAOF
      - text: If the rewrite fails because the data directory was deleted, recreate the directory. A restart loses the
          data, unless another node has it and has become the master.
      - if: node.replica
        rcdoctor: drain {all.seed} {node}
      - text: Find out what deleted the file, such as a cleanup job.
cases:
  replica:
    severity: warning
    impact: "After a restart, the replica is empty until it has synced. Once promoted, it has no data on disk."
