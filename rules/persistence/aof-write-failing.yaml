title: A node cannot write its AOF
severity: critical
basis: observation
blocks: [promotion]
key: [node]
subjects: [node]
topics: [MISCONF, EXECABORT, script_rejected]
sql: |
  SELECT p.node AS node, IIF(n.role = 'master', 'refuses', 'not_persisted') AS effect, d.path AS folder,
    d.free_bytes AS free_bytes, IIF(n.role = 'master', 'writes_fail', NULL) AS client_effect,
    IIF(d.free_bytes IS NULL, 'disk_in_doubt', NULL) AS "case"
  FROM persistence AS p
  JOIN node AS n ON n.node = p.node
  LEFT JOIN disk AS d ON d.node = p.node
  WHERE p.aof_enabled = 1 AND p.aof_write_status = 'err'
message: "{node:node} cannot append to its AOF and {effect}"
impact: >-
  A master refuses writes, but is not failed over in a cluster. Since 7.0, a replica exits at the next write that it
  receives.
words:
  effect: { refuses: refuses every write with MISCONF, not_persisted: cannot persist the writes from its master }
explain: |
  Each write is appended to the AOF before it is acknowledged. If the append fails (no space, a quota, a file size
  limit, a read-only or broken file system), the server keeps trying and rejects writes with "MISCONF Errors writing to
  the AOF file". With appendfsync always it exits rather than break its guarantee. Otherwise the server recovers
  automatically as soon as an append succeeds.
  To check manually: aof_last_write_status in INFO persistence is err, and the log shows "Error writing to the AOF file:
  No space left on device".
symptom: true
symptom_of: [disk]
breaks: [commands]
explains: [persistence/aof-rewrite-failing, persistence/aof-fsync-stall]
evidence:
  - { node: node, info: aof_last_write_status }
  - { node: node, info: errorstat_MISCONF }
  - { node: node, config: dir }
  - { source: "{folder}", text: "{free_bytes:bytes} free" }
falsepositives:
  - "The AOF has since been disabled, so no writes are refused."
references:
  - "redis/redis#12012"
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/"
fix:
  - advice:
      - text: Free disk space without deleting the AOF, or raise the quota or file size limit. The server then recovers
          without a restart.
        shell: df -h {node.dir}
        read_only: true
      - shell: grep 'Max file size' /proc/{node.pid}/limits
        read_only: true
      - text: "{node.volume_advice}"
      - text: If you can't fix this quickly, plan a failover to a replica.
        if: [effect = refuses, node.replica]
        # Suggest an rcdoctor command, because scripts expect "fix" or "scan" as the next step during an outage.
        rcdoctor: drain {all.seed} {node}
cases:
  # Unless the host shows that small files can be written, assume that nodes.conf can't be saved either.
  disk_in_doubt:
    blocks: [promotion, topology]
  reported:
    basis: observation
    sql: |
      SELECT r.node AS node, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'aof-write-failed'
    message: "{node:node} can't write its AOF. The error is \"{text}\""
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: Check the owner, free space and disk of the data directory. Once the error is corrected, a running
              server recovers without a restart.
