title: An append-only file is corrupt
severity: critical
basis: observation
data_loss: true
blocks: [start, restart]
key: [node, path]
subjects: [node]
proved_by_files: true
optional: [log_event, stopped_server, node, config, copy]
sql: |
  WITH running AS (SELECT n.node AS node FROM node AS n WHERE n.state = 'answered' AND n.uptime_seconds IS NOT 0),
  logged AS (SELECT e.* FROM log_event AS e WHERE e.kind = 'aof-corrupt' AND e.since_start = 1)
  SELECT f.node AS node, f.path AS path, COALESCE(f.problem, f.state) AS problem, e.text AS text, e.file AS log,
    IIF(f.kind = 'aof', f.path, COALESCE(m.path, f.path)) AS check_path,
    IIF(r.node IS NULL, 'no_start', 'no_restart') AS effect,
    -- Suggest redis-check-aof --fix only for a truncated file, because --fix deletes everything after the first error.
    IIF(f.state = 'truncated', COALESCE(m.path, f.path), NULL) AS fix_path,
    -- The path of a multi-part AOF is the directory that contains the manifest.
    IIF(f.kind = 'aof', f.path, RTRIM(RTRIM(m.path, REPLACE(m.path, '/', '')), '/')) AS aof_path,
    (SELECT b.master FROM member AS b JOIN node AS o ON o.node = b.master
      WHERE b.node = f.node AND o.keys > 0) AS live_master
  FROM data_file AS f
  LEFT JOIN running AS r ON r.node = f.node
  LEFT JOIN data_file AS m ON m.node = f.node AND m.kind = 'aof-manifest'
  LEFT JOIN config AS c ON c.node = f.node AND c.name = 'aof-load-truncated'
  LEFT JOIN logged AS e ON e.node = f.node
  LEFT JOIN config_file AS g ON g.node = f.node AND g.complete = 1 AND g.deployment IS NOT NULL
  WHERE f.kind LIKE 'aof%'
    -- Skip stopped servers that are configured with "appendonly no", because the server will not read the AOF.
    AND (r.node IS NOT NULL OR g.node IS NULL
      OR EXISTS (SELECT 1 FROM config AS a WHERE a.node = f.node AND a.name = 'appendonly' AND a.value LIKE 'yes'))
    AND (f.state = 'corrupt'
      OR f.state = 'missing' AND f.kind IN ('aof-base', 'aof-incr')
      OR f.state = 'truncated' AND c.value = 'no' AND r.node IS NULL)
  GROUP BY f.node, f.path
  UNION ALL
  SELECT e.node, COALESCE(f.path, 'appendonly.aof'), 'not_loaded', e.text, e.file, f.path,
    'no_start', NULL, NULL, NULL
  FROM logged AS e
  JOIN (SELECT c.node AS node FROM config_file AS c UNION SELECT s.node FROM stopped_server AS s) AS k
    ON k.node = e.node
  LEFT JOIN data_file AS f ON f.node = e.node AND f.kind IN ('aof', 'aof-manifest')
  WHERE e.text NOT LIKE '%permission denied%' AND e.node NOT IN (SELECT r.node FROM running AS r)
    AND NOT EXISTS (
      SELECT 1 FROM data_file AS d WHERE d.node = e.node AND d.kind LIKE 'aof%' AND d.state IN ('corrupt', 'truncated')
    )
    -- The log is out of date if the AOF has been moved away, repaired or replaced since. A repair cuts the file off and
    -- renews its time, so a master would then seem to have newer data than its replicas, and overwrite theirs.
    AND NOT EXISTS (
      SELECT 1 FROM stopped_server AS s JOIN data_file AS d ON d.node = s.node
      WHERE s.node = e.node
        AND (COALESCE(f.state, 'missing') = 'missing' OR d.kind LIKE 'aof%' AND d.age_seconds < s.silent_seconds
          AND NOT EXISTS (SELECT 1 FROM copy AS c WHERE c.master = e.node))
    )
message: "{node:node} has a corrupt append-only file ({path}): {problem}"
impact: "{effect}. Writes after the point of corruption are lost on this node."
words:
  problem: { not_loaded: the server could not load it }
  effect: { no_start: The server can't start with this file, no_restart: The server will fail to restart with this file
    }
explain: |
  The AOF is a list of commands. After a crash its last command may be truncated: with aof-load-truncated yes, the
  default, the server discards that command and starts. Any other corruption (zero bytes after a power loss, a full file
  system, an editor) causes the error "Bad file format reading the append only file" and the server exits. Since 7.0,
  the AOF is a directory, and every file listed in its manifest must exist. rcdoctor checks only the beginning and end
  of each file. Use redis-check-aof to find corruption in the middle.
  A short write, for example to a full disk, can also corrupt an AOF that was rewritten since the server started. The
  server retries the write and aof_last_write_status returns to ok, but the file now has zero bytes in its middle.
  BGREWRITEAOF replaces the file. Redis 7.2.11, Redis 8.8.0 and Valkey 9.1.0 behave this way, and Redis 6.2.6 does not.
  rcdoctor finds the failed write in the server's log.
breaks: [startup]
explains: [topology/failover-stuck]
evidence:
  - { source: "{path}", text: "{problem}" }
  - { source: "{log}", text: "{text}" }
falsepositives:
  - "The last command is still being written. A truncated tail is not reported for a running node."
  - "A failed write left the file intact. The log does not prove this, because the server omits repeated errors."
references:
  - "redis/redis#4931"
  - "redis/redis#14058"
fix:
  - advice:
      - text: Don't restart the server. Rewrite the AOF from the dataset in memory.
        if: effect = no_restart
        run: BGREWRITEAOF
      - text: Move the AOF aside and start the replica, which then syncs from its master.
        if: [effect = no_start, live_master]
        set_aside: "{aof_path}"
      - rcdoctor: fix {all.seed} --apply
      - text: If another node has the data, move the AOF aside, so that this server can sync from that node. Keep the
          other files in the data directory.
        if: [effect = no_start, not live_master]
        set_aside: "{aof_path}"
        optional: true
      - text: Otherwise, check the AOF. In the output, "diff" is the number of bytes that a repair would discard.
          Restore a backup if more than one command would be lost, or if a file is missing.
        if: [effect = no_start, not live_master]
      - if: check_path
        shell: "{node.flavour}-check-aof {check_path}"
        read_only: true
      - text: Back up the file, then remove its incomplete last command.
        if: [fix_path, not live_master]
        shell: cp -pn {path} {path}.keep && {node.flavour}-check-aof --fix {fix_path}
cases:
  short_write:
    title: An append-only file may be corrupt after a failed write
    severity: warning
    basis: observation
    harm: later
    key: [node]
    breaks: []
    explains: []
    symptom_of: [disk]
    optional: [data_file]
    sql: |
      SELECT l.node AS node, l.file AS log, l.aof_write_failure AS text
      FROM server_log AS l
      JOIN persistence AS p ON p.node = l.node AND p.aof_enabled = 1
      JOIN node AS n ON n.node = l.node AND CAST(n.version AS INTEGER) >= 7
      WHERE l.aof_write_failure IS NOT NULL
        AND l.node NOT IN (SELECT f.node FROM data_file AS f WHERE f.kind LIKE 'aof%' AND f.state = 'corrupt')
    message: "{node:node} has not rewritten its AOF since a write to the file failed"
    impact: "The server may fail to restart with this file. The dataset in memory is not affected."
    evidence: [{ source: "{log}", text: "{text}" }, { node: node, info: aof_last_write_status }]
    fix:
      - advice:
          - text: Make sure that the disk has free space, and rewrite the AOF from the dataset in memory. Don't stop the
              server until the rewrite has succeeded.
            run: BGREWRITEAOF
  reported:
    basis: observation
    key: [node]
    sql: |
      SELECT r.node AS node, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'aof-corrupt'
    message: "{node:node} can't load its append-only file. The error is \"{text}\""
    impact: "The server can't start."
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: If a replica has the data, promote that replica.
          - text: Otherwise, back up the AOF, because repairing the file discards everything after the damaged part.
              Replace DATA_DIR with the data directory, and check how much a repair would discard.
            rcdoctor: scan {DATA_DIR}
