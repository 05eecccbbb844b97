title: A node cannot save its RDB file
severity: warning
basis: observation
data_loss: true
blocks: [promotion]
key: [node]
subjects: [node]
topics: [MISCONF, EXECABORT, script_rejected]
optional: [config, log_event, server_status]
sql: |
  WITH failing AS (
    SELECT p.node AS node, n.role AS role, p.changes_since_save AS changes, l.text AS text, n.version_num AS version,
      COALESCE(NULLIF(d.path, ''), NULLIF(f.value, ''), w.value) AS data_dir, d.free_bytes AS free_bytes,
      CASE WHEN s.value = 'no' THEN 'memory_only'
        -- Without the settings, only the errors of clients show that the server refuses writes.
        WHEN s.value IS NULL AND x.node IS NULL THEN 'may_refuse' WHEN n.role = 'master' THEN 'refuses'
        WHEN n.version_num >= 70000 THEN 'exits' ELSE 'memory_only' END AS effect,
      IIF(p.aof_enabled = 1 AND p.aof_write_status = 'ok', 'aof', 'unsaved') AS storage,
      CASE WHEN d.free_bytes < 1048576 OR l.kind = 'disk-full' THEN 'disk_full'
        WHEN l.text LIKE '%by signal 9' THEN 'killed'
        WHEN l.kind = 'fork-failed' THEN 'no_fork'
        WHEN l.text LIKE '%permission denied%' OR l.text LIKE '%read-only%' THEN 'unwritable'
        WHEN l.text LIKE '%no such file%' OR g.node IS NOT NULL OR f.value = '' THEN 'folder_deleted'
        ELSE 'unknown' END AS why
    FROM persistence AS p
    JOIN node AS n ON n.node = p.node
    LEFT JOIN config AS s ON s.node = p.node AND s.origin = 'live' AND s.name = 'stop-writes-on-bgsave-error'
    LEFT JOIN error_stat AS x ON x.node = p.node AND x.error = 'MISCONF'
    LEFT JOIN disk AS d ON d.node = p.node
    LEFT JOIN config AS f ON f.node = p.node AND f.origin = 'live' AND f.name = 'dir'
    -- CONFIG GET dir returns an empty value if the directory was deleted, so read the path from the config file.
    LEFT JOIN config AS w ON w.node = p.node AND w.origin <> 'live' AND w.name = 'dir' AND f.value = ''
    LEFT JOIN log_event AS l ON l.node = p.node AND l.age_seconds < 3600 AND l.since_start IS NOT 0
      AND (l.kind IN ('disk-full', 'fork-failed')
        OR l.kind = 'save-failed' AND (l.text NOT LIKE 'Background saving %' OR l.text LIKE '%by signal 9'))
      AND NOT EXISTS (SELECT 1 FROM log_event AS k WHERE k.node = l.node AND k.kind = 'saved' AND k.last_at > l.last_at)
    -- A missing nodes.conf suggests that the data directory was deleted, even if no log is left to confirm that.
    LEFT JOIN nodes_conf AS g ON g.node = p.node AND g.state = 'missing'
    WHERE p.save_status = 'err'
      -- Without save points, a failed BGSAVE does not block writes and is never retried, so the error is ignored.
      AND p.node NOT IN (SELECT t.node FROM server_status AS t WHERE t.saves_rdb = 0)
    GROUP BY p.node
  )
  SELECT f.*, IIF(f.effect = 'refuses', 'writes_fail', NULL) AS client_effect,
    IIF(f.effect = 'may_refuse', NULL, 'critical') AS severity,
    (SELECT h.user FROM host_process AS h WHERE h.node = f.node) AS server_user, f.data_dir AS folder,
    IIF(f.why = 'folder_deleted', 'unsaved', f.storage) AS restart,
    CASE WHEN f.why = 'disk_full' THEN 'disk_full'
      WHEN f.why = 'unwritable' OR f.why = 'unknown' AND f.free_bytes IS NULL THEN 'disk_in_doubt'
      WHEN f.why <> 'folder_deleted' THEN NULL
      -- Suggest CONFIG SET dir only before Redis 7.0, because later versions reject that command by default.
      WHEN f.version < 70000 THEN 'set_dir' WHEN f.role = 'master' THEN 'restart_master'
      ELSE 'restart_replica' END AS "case"
  FROM failing AS f
message: "{node:node} can't save its RDB file {why}. {effect}"
impact: "{restart}{#cluster} A failed save does not cause a failover.{/cluster}"
words:
  restart:
    aof: The RDB file is not updated, but the AOF is enabled and its last write succeeded.
    unsaved: A restart could lose the changes since the last save (currently {changes:number}).
  why:
    disk_full: because the disk is full
    killed: because the child process was killed, probably by the OOM killer
    no_fork: because fork fails
    unwritable: because its data directory is not writable
    folder_deleted: because its data directory was deleted
    unknown: "(see the server log for the reason)"
  effect:
    refuses: The node refuses every write with MISCONF until a save succeeds
    exits: A replica exits at the next write that it receives, unless stop-writes-on-bgsave-error is disabled
    may_refuse: If the node has save points, it may refuse writes
    memory_only: Changes are missing from the RDB file
explain: |
  A background save is a fork of the server that writes all data into a temporary file in dir and renames it. The save
  fails when the disk is full, the directory is not writable, or there is not enough memory to fork. With
  stop-writes-on-bgsave-error yes, the default, the server then rejects writes with "MISCONF Redis is configured to save
  RDB snapshots, but it's currently unable to persist to disk", so that the failure is noticed. The failure is not
  reported on the cluster bus, so there is no failover. Switching stop-writes-on-bgsave-error off hides the error but
  leaves the data at risk, so use it only as a temporary workaround. A replica can't reject the writes of its master,
  and exits instead (Redis 7.2.11 and 8.8.0, Valkey 9.1.0, but not Redis 6.2.6).
  To check manually: rdb_last_bgsave_status in INFO persistence is err, and the log shows the reason ("Failed opening
  the temp RDB file", "Can't save in background: fork: Cannot allocate memory").
symptom: true
symptom_of: [disk]
breaks: [commands]
explains: [config/refused-by-server, sentinel/failover-failing, sentinel/server-out-of-reach]
evidence:
  - { source: "{node:node} log", text: "{text}" }
  - { node: node, config: dir }
  - { node: node, info: rdb_last_bgsave_status }
  - { node: node, info: rdb_changes_since_last_save }
  - { node: node, info: errorstat_MISCONF }
  - { node: node, config: stop-writes-on-bgsave-error }
  - { source: "{data_dir}", text: "{free_bytes:bytes} free" }
falsepositives:
  - "The save setting is empty, so no saves are scheduled and the status is stale."
references:
  - "redis/redis#584"
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/"
fix:
  - advice:
      - text: Find the cause in the log, and correct it. Don't restart the server, because its newest data may be only
          in memory.
        if: why = unknown
        server: log
      - text: The server needs a data directory of its own that its user can write to, on a file system that is mounted
          read-write. That user must never own a system directory such as /.
        if: why = unwritable
        shell: ls -ld {node.dir}
        read_only: true
      - text: Give the host or container more memory. A save needs room for the pages that change while it runs.
        if: why = killed
      - text: As root, enable memory overcommit on the host. If the log says "Resource temporarily unavailable", raise
          the server's process limit instead.
        if: why = no_fork
        shell: sysctl -w vm.overcommit_memory=1
        where: host
      - if: not in container
        shell: echo vm.overcommit_memory=1 > /etc/sysctl.d/99-redis-overcommit.conf
        where: host
      - text: "{node.volume_advice}"
        if: why = unknown unwritable
      - text: Then save the dataset. A successful save clears the error.
        run: BGSAVE
      - text: If you can't fix this quickly, plan a failover to a replica.
        if: [effect = refuses, node.replica]
        # Suggest an rcdoctor command, because scripts expect "fix" or "scan" as the next step during an outage.
        rcdoctor: drain {all.seed} {node}
cases:
  # Unless the host shows that small files can be written, assume that nodes.conf can't be saved either.
  disk_in_doubt:
    blocks: [promotion, topology]
  disk_full:
    fix:
      - advice:
          - text: Delete old backups, logs and temporary files, or grow the file system. Never delete the current RDB or
              AOF.
            shell: du -xahd2 {node.dir} | sort -h | tail
            read_only: true
          - text: "{node.volume_advice}"
          - text: Then save the dataset. A successful save clears the error.
            run: BGSAVE
          - text: If you can't fix this quickly, plan a failover to a replica.
            if: [effect = refuses, node.replica]
            # Suggest an rcdoctor command, because scripts expect "fix" or "scan" as the next step during an outage.
            rcdoctor: drain {all.seed} {node}
  set_dir:
    blocks: [promotion, topology]
    fix:
      - advice:
          - text: Set DATA_DIR to the value of dir in the config file.
            if: not data_dir
          - text: Set SERVER_USER to the user that the server runs as.
            if: [not server_user, not in container]
          - text: As root, recreate the data directory.
          - if: in container
            shell: mkdir -p {DATA_DIR}
          - if: not in container
            shell: test -e {DATA_DIR} || install -d -o {SERVER_USER} {DATA_DIR}
          - text: Point the server to the new directory, and save the dataset.
            run: CONFIG SET dir {DATA_DIR}
          - run: BGSAVE
  restart_master:
    fix:
      - advice:
          - text: Set DATA_DIR to the value of dir in the config file.
            if: not data_dir
          - text: Set SERVER_USER to the user that the server runs as.
            if: [not server_user, not in container]
          - text: As root, recreate the data directory.
          - if: in container
            shell: mkdir -p {DATA_DIR}
          - if: not in container
            shell: test -e {DATA_DIR} || install -d -o {SERVER_USER} {DATA_DIR}
          - text: Download the dataset into the recreated directory, because the running server can't save there. Rename
              the downloaded files if the config file specifies other names.
            run: CONFIG SET repl-diskless-sync yes
          - shell: "{node.cli} --rdb {DATA_DIR}/dump.rdb"
          - if: [not in container]
            owner: "{SERVER_USER} {DATA_DIR}/dump.rdb"
          - if: in cluster
            shell: "{node.cli} CLUSTER NODES > {DATA_DIR}/nodes.conf"
          - if: [in cluster, not in container]
            owner: "{SERVER_USER} {DATA_DIR}/nodes.conf"
          - text: The server uses the new directory from its next start, and then has only the writes from before the
              download. It must stop without saving. A server with an AOF loads the download only if it starts with
              appendonly no. Enable the AOF at runtime afterwards.
  restart_replica:
    blocks: [promotion, topology]
    fix:
      - advice:
          - text: Set DATA_DIR to the value of dir in the config file.
            if: not data_dir
          - text: Set SERVER_USER to the user that the server runs as.
            if: [not server_user, not in container]
          - text: As root, recreate the data directory.
          - if: in container
            shell: mkdir -p {DATA_DIR}
          - if: not in container
            shell: test -e {DATA_DIR} || install -d -o {SERVER_USER} {DATA_DIR}
          - if: in cluster
            shell: "{node.cli} CLUSTER NODES > {DATA_DIR}/nodes.conf"
          - if: [in cluster, not in container]
            owner: "{SERVER_USER} {DATA_DIR}/nodes.conf"
          - text: Then stop the replica without saving, and start it again. The replica syncs its data from its master.
            run: SHUTDOWN NOSAVE
            optional: true
  capture:
    severity: critical
    basis: observation
    client_effect: writes_fail
    title: A node refuses writes because it can't save
    sql: |
      SELECT e.node AS node, SUM(e.count) AS count, COUNT(DISTINCT e.client) AS clients,
        MIN(e.first_frame) AS first_frame, MAX(e.reason IS 'Errors writing to the AOF file') AS aof,
        MAX(e.last_frame) AS last_frame, MIN(e.is_over) AS is_over
      FROM traffic_error AS e
      WHERE e.code = 'MISCONF'
      GROUP BY e.node
    message: >-
      {node:node} can't write its data to disk and refuses writes ({count:plural(MISCONF error)}, first in frame
      {first_frame})
    impact: "Writes to the node fail, and its recent changes may not be on disk."
    evidence: [{ source: "{node:node}", text: "-MISCONF for {clients:plural(client)}: first in frame {first_frame}" }]
    fix:
      - advice:
          - text: Find the cause in the log, and correct it. Don't restart the server, because its newest data may be
              only in memory.
            server: log
          - text: Then save the dataset. A successful save clears the error.
            if: not aof
            run: BGSAVE
  reported:
    severity: critical
    basis: observation
    sql: |
      SELECT r.node AS node, r.source AS source, r.text AS text,
        IIF(r.text LIKE '%(in server root dir /) %', 'in_root', NULL) AS "case"
      FROM reported_fault AS r WHERE r.kind IN ('save-failed', 'fork-failed')
    message: "{node:node} can't save. The error is \"{text}\""
    impact: "By default, the node refuses writes with MISCONF until a save succeeds. Replicas can't complete a full
      sync."
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: Don't restart the server, because its newest data may be only in memory. If the error is "Permission
              denied", the server needs a data directory of its own that its user can write to. That user must never own
              a system directory such as /.
          - text: If the error is "Cannot allocate memory" or signal 9, add memory, and enable memory overcommit as
              root.
            shell: sysctl -w vm.overcommit_memory=1
            where: host
          - text: Then save the dataset. A successful save clears the error.
            run: BGSAVE
  in_root:
    severity: critical
    symptom: false
    message: "{node:node} can't save, because its data directory is /. The error is \"{text}\""
    impact: "By default, the node refuses writes with MISCONF until a save succeeds. Replicas can't complete a full
      sync."
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: Don't restart the server yet, because its newest data may be only in memory, and never give / to the
              server's user. Scan the running server for the steps that keep its data.
            rcdoctor: scan {all.seed}
          - text: Set dir in the config file to a directory of its own that the server's user can write to.
