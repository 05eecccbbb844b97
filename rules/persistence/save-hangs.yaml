title: A background save does not finish
severity: warning
basis: observation
key: [node]
subjects: [node]
confirm: 2s
sql: |
  SELECT p.node AS node, IIF(p.saving = 1, 'rdb', 'aof') AS work, MAX(p.saving_seconds, p.rewriting_seconds) AS seconds,
    m.used_bytes AS bytes
  FROM persistence AS p
  JOIN memory AS m ON m.node = p.node
  LEFT JOIN rate AS r ON r.node = p.node AND r.name = 'current_save_keys_processed'
  -- Allow a save 20 seconds plus one second per 5 MB, because even a slow disk or network transfers 5 MB per second.
  WHERE MAX(p.saving_seconds, p.rewriting_seconds) > 20 + m.used_bytes / 5000000
    AND MAX(p.saving_seconds, p.rewriting_seconds) > 3 * p.save_seconds AND COALESCE(r.difference, 0) = 0
message: >-
  The {work} on {node:node} has been running for {seconds:duration}, which is too long for {bytes:bytes} of data. The
  child process is hung or very slow
impact: "No other save, rewrite or full sync can start, and memory grows with every write."
words:
  work: { rdb: RDB save, aof: AOF rewrite }
explain: |
  A server runs only one child process at a time. A child that hangs may be stopped, waiting for a disk or network file
  system, or sending an RDB file to a replica that reads very slowly.
  To check manually: rdb_current_bgsave_time_sec and current_save_keys_processed in INFO persistence.
breaks: [full_sync]
evidence:
  - { node: node, info: rdb_current_bgsave_time_sec }
  - { node: node, info: current_save_keys_processed }
  - { node: node, info: current_save_keys_total }
falsepositives:
  - "A first full sync over a very slow link."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/"
fix:
  - advice:
      - text: Check the state of the child process. State T means stopped, and state D means blocked on disk I/O.
        shell: ps -o pid,stat,wchan,args --ppid {node.pid}
        read_only: true
      - text: Resume the child process if it is stopped. Don't kill it, because the server may refuse writes after a
          failed save.
        shell: pkill -CONT -P {node.pid}
