title: An RDB file can't be loaded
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
  -- A replica that has started logs the same errors when a diskless sync is interrupted (Redis 6.2.6 and 7.2.11).
  logged AS (
    SELECT e.* FROM log_event AS e
    WHERE e.kind = 'rdb-corrupt' AND e.since_start = 1
      AND e.node NOT IN (SELECT r.node FROM log_event AS r WHERE r.kind = 'ready' AND r.since_start = 1)
  )
  SELECT f.node AS node, f.path AS path, COALESCE(f.problem, 'empty') AS problem, e.text AS text, e.file AS log,
    IIF(r.node IS NULL, 'no_start', 'no_restart') AS effect,
    (SELECT b.master FROM member AS b JOIN node AS o ON o.node = b.master
      WHERE b.node = f.node AND o.keys > 0) AS live_master
  FROM data_file AS f
  LEFT JOIN running AS r ON r.node = f.node
  LEFT JOIN logged AS e ON e.node = f.node
  WHERE f.kind = 'rdb' AND f.state IN ('corrupt', 'empty')
    -- Skip servers with "appendonly yes", because these servers load the AOF instead of the RDB file.
    AND NOT EXISTS (SELECT 1 FROM config AS c WHERE c.node = f.node AND c.name = 'appendonly' AND c.value = 'yes')
  UNION ALL
  SELECT e.node, COALESCE(f.path, 'dump.rdb'), 'not_loaded', e.text, e.file, 'no_start',
    (SELECT b.master FROM member AS b JOIN node AS o ON o.node = b.master WHERE b.node = e.node AND o.keys > 0)
  FROM logged AS e
  JOIN (SELECT c.node AS node FROM config_file AS c UNION SELECT s.node FROM stopped_server AS s) AS k
    ON k.node = e.node
  LEFT JOIN log_event AS v ON v.node = e.node AND v.file = e.file AND v.kind = 'rdb-version-too-new'
  LEFT JOIN data_file AS f ON f.node = e.node AND f.kind = 'rdb'
  WHERE e.text NOT LIKE '%permission denied%' AND v.kind IS NULL AND e.node NOT IN (SELECT r.node FROM running AS r)
    AND COALESCE(f.state, 'ok') NOT IN ('corrupt', 'empty')
    -- The log is out of date if the file has been moved away or replaced since. An older file on a master would
    -- overwrite the data of its replicas.
    AND NOT EXISTS (
      SELECT 1 FROM stopped_server AS s
      WHERE s.node = e.node AND (f.state = 'missing' OR f.age_seconds < s.silent_seconds
        AND NOT EXISTS (SELECT 1 FROM copy AS c WHERE c.master = e.node))
    )
message: "{node:node} can't load its RDB file {path}: {problem}"
impact: "{effect}. If the file is corrupt, its data can be recovered only from a replica or a backup."
words:
  problem: { empty: the file is empty, not_loaded: the server rejected it at startup }
  effect: { no_start: The server can't start with this file, no_restart: The server will fail to restart with this file
    }
explain: |
  A new RDB file is written next to the old one and renamed when it is complete, so a server does not leave a partial
  file. Corruption comes from an interrupted copy, a disk that lost blocks, or a file written by another tool. The
  server logs "Short read or OOM loading DB" or "Wrong signature trying to load DB from file" and exits. rcdoctor checks
  only the beginning and end of the file. Use redis-check-rdb to check the entire file.
breaks: [startup]
explains: [topology/failover-stuck]
evidence:
  - { source: "{path}", text: "{problem}" }
  - { source: "{log}", text: "{text}" }
falsepositives:
  - "The AOF is enabled. In that case, the RDB file is not loaded, and nothing is reported."
references:
  - "redis/redis#3733"
fix:
  - advice:
      - text: Don't restart the server. Keep the damaged file, and save a new RDB from the dataset in memory.
        if: effect = no_restart
        shell: cp -pn {path} {path}.damaged
      - run: BGSAVE
      - text: Move the file aside and start the replica, which then syncs from its master.
        if: [effect = no_start, live_master]
        set_aside: "{path}"
      - rcdoctor: fix {all.seed} --apply
      - text: Check how much of the file is readable. If it is a compressed or encrypted backup, unpack it first.
        if: [effect = no_start, not live_master]
        shell: "{node.flavour}-check-rdb {path}"
        read_only: true
      - text: If another node has the data, move the file aside, so that this server can sync from that node. Otherwise,
          the server needs a backup, because a master that starts empty also empties its replicas.
        if: [effect = no_start, not live_master]
        set_aside: "{path}"
        optional: true
cases:
  reported:
    basis: observation
    key: [node]
    sql: |
      SELECT r.node AS node, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'rdb-corrupt'
    message: "{node:node} can't load its RDB file. The error is \"{text}\""
    impact: "The server can't start."
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: If a replica has the data, promote that replica before this server starts empty. Otherwise, restore a
              backup.
          - text: Keep the damaged file. Replace RDB_FILE with its path, and check how much of the file is readable.
            shell: "{node.flavour}-check-rdb {RDB_FILE}"
            read_only: true
