title: A replica keeps restarting its full sync
severity: critical
basis: observation
fix_kind: repair
key: [replica]
subjects: { replica: from, master: to }
confirm: 2s
optional: [client, command_stat, config, log_event, server_status]
tables:
  reason:
    columns: [kind, pattern, rank, "case"]
    rows:
      - [rdb-version-too-old, "%", 1, old_format]
      - [disk-full, "%", 2, master_disk]
      - [fork-failed, "%", 3, fork]
      - [replica-timeout, "%(full sync)%", 4, timeout]
sql: |
  WITH broken AS MATERIALIZED (
    -- A start or REPLICAOF clears the duration of the outage, and causes one sync. The outage may then have lasted
    -- since the replica's start, unless the replica has loaded data that it got from this master in an earlier run.
    SELECT l.node AS node, l.master AS master, n.uptime_seconds AS uptime_seconds,
      MIN(COALESCE(w.uptime_seconds, 1e9), COALESCE(l.down_seconds,
        IIF(n.keys = 0 OR n.uptime_seconds + 3 >= w.uptime_seconds, n.uptime_seconds, NULL))) AS seconds,
      (SELECT TOTAL(c.calls) FROM command_stat AS c WHERE c.node = l.node AND l.never_connected
        AND c.command IN ('replicaof', 'slaveof', 'cluster|replicate')) AS requested,
      -- Each of the other replicas may have needed a full sync, too.
      (SELECT COUNT(*) - 1 FROM replica_link AS k WHERE k.master = l.master) AS others
    FROM replica_link AS l
    LEFT JOIN node AS n ON n.node = l.node
    LEFT JOIN node AS w ON w.node = l.master
    WHERE l.status = 'down'
  ),
  logged AS (
    SELECT l.node AS node, r."case" AS "case", MIN(r.rank) AS rank, e.file AS source, e.text AS text
    FROM broken AS l
    JOIN reason AS r
    JOIN log_event AS e ON e.node = l.master AND e.kind = r.kind AND e.text LIKE r.pattern AND e.recent_count >= 2
      AND e.age_seconds < MIN(300, COALESCE(l.seconds, l.uptime_seconds, 300) + 2)
    -- A diskless sync needs no disk space on the master.
    WHERE NOT (e.kind = 'disk-full' AND l.master IN (
      SELECT c.node FROM config AS c WHERE c.name = 'repl-diskless-sync' AND c.origin = 'live' AND c.value = 'yes'))
    GROUP BY l.node
  )
  SELECT l.node AS replica, l.master AS master, a.full_syncs AS full_syncs, a.output_limit_disconnections AS cut_off,
    p.uptime_seconds AS uptime_seconds, COALESCE(g.source, c.source) AS source, COALESCE(g.text, c.text) AS text,
    IIF(c.result IS NULL, 'repeats', 'cut_off') AS how, g."case" AS "case",
    o.hard_bytes AS limit_bytes, m.dataset_bytes AS dataset_bytes,
    'client-output-buffer-limit' AS name,
    -- Base the buffer limit on the dataset size, because the writes during one sync rarely exceed that size.
    MAX(COALESCE(m.dataset_bytes, 0) * 2, 1073741824) AS wanted,
    MAX(COALESCE(m.dataset_bytes, 0), 536870912) AS wanted_soft,
    -- Suggest a larger output buffer only if the buffer overflowed.
    -- Redis before 7.4 does not count overflows, so a limit below the default of 256 MB is taken as evidence.
    CASE WHEN g.node IS NULL AND d.origin IS NULL AND (c.result IS NOT NULL
      OR COALESCE(a.output_limit_disconnections > 0, o.hard_bytes BETWEEN 1 AND 268435455))
      THEN l.master END AS tunable
  FROM broken AS l
  JOIN activity AS a ON a.node = l.master
  JOIN process AS p ON p.node = l.master
  LEFT JOIN output_limit AS o ON o.node = l.master AND o.kind = 'replica'
  LEFT JOIN memory AS m ON m.node = l.master
  LEFT JOIN broken_connection AS c ON c.origin = l.node AND c.target = l.master AND c.result = 'cut_off'
  LEFT JOIN broken_connection AS d ON d.origin = l.node AND d.result IN ('no_room', 'rdb_too_new')
  LEFT JOIN logged AS g ON g.node = l.node
  LEFT JOIN node AS n ON n.node = l.node
  LEFT JOIN node AS w ON w.node = l.master
  LEFT JOIN maintenance AS q ON q.node = l.master
  LEFT JOIN counter AS s ON s.node = l.master AND s.name = 'sync_full'
  WHERE c.result IS NOT NULL
    -- Between two overflows, the link may appear to fail in its handshake instead.
    OR EXISTS (SELECT 1 FROM connection_attempt AS t
      WHERE t.origin = l.node AND t.result = 'cut_off' AND t.count >= 2 AND t.age_seconds <= 5)
    -- If the master has logged a reason, a second attempt is enough.
    OR g.node IS NOT NULL AND s.recent - l.others >= 2
    -- Full syncs are normally rare. Five recent ones may be a loop, and so may a new one beside many earlier ones.
    OR IIF(s.trend = 'growing', s.total, s.recent) - COALESCE(q.failovers, 0) - l.requested - l.others >= 5
    -- A sync that succeeds ends the outage, so the syncs have failed only if the outage has outlasted an attempt.
    -- A connection that is as old as the outage, and has sent no ACK yet, is still the first attempt.
    AND (l.seconds >= 10 AND NOT EXISTS (SELECT 1 FROM client AS k
        WHERE k.node = l.master AND k.command IN ('psync', 'sync') AND ABS(k.age_seconds - l.seconds) <= 3)
      -- In a fast loop, the scan itself sees several attempts for each replica.
      OR s.trend = 'growing' AND s.increase > 2 * (l.others + 1))
    AND NOT EXISTS (SELECT 1 FROM server_status AS t WHERE t.node = l.node AND t.loading)
    -- A replica that can't connect or authenticate does not start syncs.
    AND NOT EXISTS (SELECT 1 FROM broken_connection AS b
      WHERE b.origin = l.node AND b.target = l.master AND b.layer IN ('name', 'packets', 'login', 'permissions'))
    -- Skip replicas that are too old for the master's RDB version, because a larger buffer would not help.
    -- Since Valkey 9.1, a master sends RDB version 11 to older replicas.
    AND COALESCE(n.rdb_version >= IIF(w.flavour = 'valkey' AND w.version_num >= 90100, 11, w.rdb_version), 1)
message: >-
  {replica:node} cannot complete a sync. Its master {master:node} has started {full_syncs:plural(full sync)} in
  {uptime_seconds:duration}{how}
impact: "The replica has no usable dataset. For each attempt, the master forks and sends its entire dataset."
words:
  how:
    repeats: ", and the link is still down"
    cut_off: ". Each time, the writes during the sync overflow the replica output buffer"
  last: { synced: ". The last sync succeeded" }
  why:
    synced: ""
    dropped: the replica disconnects after each transfer without an ACK, possibly because it cannot load the RDB file
    timeout: each sync exceeds repl-timeout
    buffer: the master disconnects the replica each time its output buffer overflows
  ending:
    no_rdb: ": the master sent no data, probably because it cannot fork or cannot write the RDB file"
    master: ": the master closed the connection"
    timeout: ": the replica's repl-timeout probably expired before any data arrived"
explain: |
  While a full sync runs, the master keeps all new writes for the replica in a buffer. If the buffer exceeds
  client-output-buffer-limit for replicas, the master disconnects the replica, and the sync starts over. Under a heavy
  write load, the sync never completes. A backlog that is too small has the same effect after the sync. A sync is also
  repeated if repl-timeout expires, if the replica can't load the file, or if the master restarts.
  To check manually: sync_full in INFO stats of the master rises, and its log mentions "overcoming of output buffer
  limits".
symptom_of: [full_sync]
breaks: [replication]
explains: [replication/repl-backlog-too-small]
evidence:
  - { source: "{source}", text: "{text}" }
  - { node: master, info: sync_full }
  - { node: master, info: sync_partial_err }
  - { node: master, config: client-output-buffer-limit }
  - { node: replica, info: master_link_status }
falsepositives:
  - "One long first sync that makes progress."
  - "Several replicas were added in succession, and their links are up."
references:
  - "redis/redis#11534"
  - "redis/redis#2315"
  - "redis/redis#14100"
  - "redis/redis#6999"
  - "valkey-io/valkey#4103"
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
fix:
  - title: raise the replica output buffer limit on all nodes
    risk: safe
    procedure: enlarge-buffer
  - advice:
      - text: If the master has memory to spare, let it buffer all writes that arrive during a full sync. Otherwise,
          reduce the write load until the sync completes.
        if: tunable
        on: master
        set: client-output-buffer-limit "slave {wanted} {wanted_soft} 120"
      - text: If the sync keeps failing, check the logs of both servers.
        on: master
        server: log
      - on: replica
        server: log
cases:
  old_format:
    message: "{replica:node} cannot complete a full sync from {master:node}"
    cause: the replica requests an RDB format that is too old for some of the data, such as hash fields with a TTL
    fix:
      - advice:
          - text: If the replica runs an older version than the master, upgrade the replica.
          - text: On Valkey 9.1.0, dual-channel replication makes the replica request an old RDB format. Disable that
              feature.
            on: replica
            set: dual-channel-replication-enabled no
  master_disk:
    message: "{replica:node} cannot complete a full sync from {master:node}"
    cause: "the master's disk is full"
    fix:
      - advice:
          - text: Let the master send the dataset without writing a file, and then free space on its disk.
            on: master
            set: repl-diskless-sync yes
          - text: "{master.volume_advice}"
  fork:
    message: "{replica:node} cannot complete a full sync from {master:node}"
    cause: "the master cannot fork"
    fix:
      - advice:
          - text: As root, enable memory overcommit. If the fork still fails, add memory.
            on: master
            shell: sysctl -w vm.overcommit_memory=1
            where: host
  timeout:
    message: "{replica:node} cannot complete a full sync from {master:node}"
    cause: "the sync exceeds repl-timeout"
    fix:
      - advice:
          - text: Raise the timeout on both servers above the time that a full sync takes.
            on: master
            set: repl-timeout 300
          - on: replica
            set: repl-timeout 300
          - text: If the sync still times out, look for a slow disk or network.
  # On a server with a long uptime and without its log, nothing shows when the counted syncs took place.
  undated:
    title: A replica has been disconnected for longer than its current full sync
    severity: warning
    basis: observation
    confirm: 2s
    optional: [client, server_log]
    sql: |
      WITH syncing AS (
        -- A replica that got its master from its config file has been trying to sync since its start.
        SELECT l.node AS node, l.master AS master,
          COALESCE(l.down_seconds, IIF(c.node IS NULL, n.uptime_seconds, NULL)) AS seconds
        FROM replica_link AS l
        LEFT JOIN node AS n ON n.node = l.node
        LEFT JOIN command_stat AS c ON c.node = l.node
          AND c.command IN ('replicaof', 'slaveof', 'cluster|replicate', 'cluster')
        WHERE l.status = 'down' AND l.attached_state <> 'online'
      )
      SELECT l.node AS replica, l.master AS master, l.seconds AS down_seconds, MIN(k.age_seconds) AS sync_seconds
      FROM syncing AS l
      JOIN counter AS s ON s.node = l.master AND s.name = 'sync_full' AND s.total >= 5
      JOIN client AS k ON k.node = l.master AND k.command IN ('psync', 'sync')
      WHERE l.seconds >= 60 AND l.master NOT IN (SELECT g.node FROM server_log AS g WHERE g.node IS NOT NULL)
      GROUP BY l.node
      HAVING MAX(k.age_seconds) * 2 < l.seconds
    message: >-
      {replica:node} has been disconnected from {master:node} for {down_seconds:duration}, but its current full sync
      began only {sync_seconds:duration} ago. Earlier attempts may have failed
    impact: "The replica cannot be promoted until a full sync completes."
    evidence:
      - { node: master, info: sync_full }
      - { node: replica, info: master_link_down_since_seconds }
    fix:
      - advice:
          - text: Scan again in a minute. If the sync has started over, check the logs of both servers.
            on: master
            server: log
          - on: replica
            server: log
  timeline:
    optional: [node]
    severity: error
    basis: observation
    explains: [replication/repl-backlog-too-small]
    sql: |
      SELECT s.node AS replica, s.peer AS master, s.count AS count, s.first_at AS first_at, s.last_at AS last_at,
        s.first_frame AS first_frame, s.last_frame AS last_frame, s.file AS file, COALESCE(s.reason, '') AS why,
        IIF(s.reason = 'synced', 'warning', NULL) AS severity, IIF(s.reason = 'synced', 'synced', '') AS last,
        IIF(s.reason IN ('synced', 'buffer') OR COALESCE(s.reason, s.text, 'I/O error') LIKE '%I/O error%', s.peer,
          NULL) AS tunable,
        IIF(s.reason = 'timeout', s.peer, NULL) AS impatient, s.text AS text
      FROM sequence AS s
      -- Use log files only if no running node was scanned, because running nodes report the current
      -- state of replication.
      WHERE s.kind = 'sync-loop'
        AND (s.file IS NULL OR NOT EXISTS (SELECT 1 FROM node AS n WHERE n.origin = 'observed'))
      ORDER BY s.reason IS NULL, s.text IS NULL
    message: >-
      {replica:node} started {count:plural(full sync)} from {master:node} between {first_at:time} and
      {last_at:time}{last}
    cause: "{why}"
    impact: "For each full sync, the master forks and sends its entire dataset."
    evidence:
      - { source: "{master:node} to {replica:node}", text: "+FULLRESYNC: frames {first_frame} to {last_frame}" }
      - { source: "{file}", text: "{count} full syncs, less than two minutes apart" }
      - { source: "{file}", text: "{text}" }
    fix:
      - advice:
          - text: If the master has memory to spare, let it buffer more writes for its replicas. Use limits higher than
              the current ones.
            if: tunable
            on: master
            set: client-output-buffer-limit "slave 1gb 512mb 120"
          - on: master
            set: repl-backlog-size 256mb
          - text: Raise the timeout on both servers above the time that a full sync takes.
            if: impatient
            on: master
            set: repl-timeout 300
          - on: replica
            set: repl-timeout 300
          - text: Check that the replica has enough disk space, and does not run an older version than the master.
            if: [not tunable, not impatient]
          - text: If the sync keeps failing, check the logs of both servers.
            on: master
            server: log
          - on: replica
            server: log
  reported:
    title: A replica was disconnected for exceeding its output buffer limit
    severity: error
    basis: observation
    key: [node]
    subjects: [node]
    explains: [replication/repl-backlog-too-small]
    sql: |
      SELECT r.node AS node, r.count AS count, r.source AS source, r.text AS text,
        IIF(r.count < 2, 'warning', NULL) AS severity
      FROM reported_fault AS r WHERE r.kind = 'replica-buffer-overflow'
    message: "{node:node} disconnected a replica {count:plural(time)} for exceeding the output buffer limit"
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: Check the current limit for replicas. If the master has memory to spare, raise the limit above the
              volume of writes during one full sync.
            run: CONFIG GET client-output-buffer-limit
  interrupted:
    title: A full sync to a replica was interrupted
    severity: error
    basis: observation
    symptom: true
    sql: |
      SELECT r.replica || COALESCE(':' || r.replica_port, '') AS replica, r.master AS master, COUNT(*) AS count,
        MIN(r.frame) AS frame, MAX(r.transfer_seen) AS seen, MAX(r.transfer_bytes) AS announced,
        MAX(r.closed_by_master) AS by_master, MIN(r.stream) AS stream,
        CASE WHEN COUNT(*) >= 3 AND MIN(r.closed_by_master) = 1 AND MAX(r.transfer_seen) = 0 AND MAX(f.seconds) < 1
            THEN 'no_rdb'
          WHEN MAX(r.closed_by_master) = 1 THEN 'master'
          WHEN COUNT(*) >= 2 AND MAX(r.transfer_seen) = 0 AND MIN(f.seconds) >= 2
            AND MAX(f.seconds) < MIN(f.seconds) + 1
            THEN 'timeout'
          ELSE '' END AS ending
      FROM resync AS r
      JOIN flow AS f ON f.stream = r.stream AND f.holes = 0 AND f.one_sided = 0
      WHERE r.answer IN ('full', 'sync') AND r.transfer_finished = 0
      GROUP BY r.replica, r.replica_port, r.master
    message: >-
      The full sync from {master:node} to {replica:node} was interrupted {count:plural(time)} (frame {frame}){ending}
    evidence:
      - source: "{master:node} to {replica:node}"
        text: "connection closed after {seen:bytes} of the RDB file: tcp.stream eq {stream}"
    fix:
      - advice:
          - text: Find out from the logs of both servers why the sync fails.
            on: master
            server: log
          - on: replica
            server: log
          - text: If the master has memory to spare, let it buffer more writes for its replicas. Use limits higher than
              the current ones.
            if: ending = master
            on: master
            set: client-output-buffer-limit "slave 1gb 512mb 120"
          - text: Raise the timeout on both servers above the time that a full sync takes.
            if: ending = timeout
            on: master
            set: repl-timeout 300
          - on: replica
            set: repl-timeout 300
          - text: Check the free disk space and memory on the master's host.
            if: ending = no_rdb
