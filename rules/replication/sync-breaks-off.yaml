title: A replica's full sync fails repeatedly
severity: critical
replaces: [traffic/transfer-cut]
key: [replica]
subjects: { replica: from, master: to }
confirm: 2s
tables:
  reason:
    columns: [kind, side, rank, "case"]
    rows:
      - [rdb-version-too-old, master, 1, old_format]
      - [disk-full, replica, 2, replica_disk]
      - [disk-full, master, 2, master_disk]
      - [fork-failed, master, 3, fork]
      - [replica-buffer-overflow, master, 4, buffer]
      - [replica-timeout, master, 5, timeout]
      # The two sync-timeout rows are needed for snapshots that rcdoctor 1.0.0 wrote.
      - [sync-timeout, master, 5, timeout]
      - [sync-timeout, replica, 5, timeout]
sql: |
  SELECT l.node AS replica, l.master AS master, e.node AS logged_by, e.file AS file, e.text AS text,
    e.recent_count AS times, r."case" AS "case", MIN(r.rank) AS rank
  FROM replica_link AS l
  JOIN reason AS r
  JOIN log_event AS e ON e.node = CASE r.side WHEN 'master' THEN l.master ELSE l.node END AND e.kind = r.kind
    AND e.recent_count >= 2 AND e.age_seconds < 300
  LEFT JOIN connection_attempt AS c ON c.origin = l.node AND c.result = 'cut_off'
  LEFT JOIN node AS n ON n.node = l.node
  -- The master logs the buffer overflows and the timeouts of all its replicas.
  WHERE l.status = 'down' AND (r."case" <> 'buffer' OR c.origin IS NOT NULL)
    AND NOT EXISTS (SELECT 1 FROM replica_link AS o WHERE o.status = 'up' AND e.text LIKE '%: ' || o.node)
    -- A timeout from before the replica's start is not a failure of its current sync.
    AND (r."case" = 'timeout' AND e.age_seconds > n.uptime_seconds + 2) IS NOT 1
  GROUP BY l.node
impact: "The replica has no usable dataset. For each attempt, the master forks and sends its entire dataset."
words:
  why:
    no_rdb: ": the master sent no data, probably because it cannot fork or cannot write the RDB file"
    master: ": the master closed the connection"
    timeout: ": the replica's repl-timeout probably expired before any data arrived"
explain: |
  A full sync starts over whenever it is interrupted. The reason is in the log of the master or of the replica. The
  master closes the link when the replica's output buffer overflows or its child process fails; the replica closes it
  when nothing arrives for repl-timeout.
symptom: true
symptom_of: [full_sync]
breaks: [replication]
explains: [replication/full-sync-loop]
evidence:
  - { source: "{file}", text: "{text}" }
  - { node: replica, info: master_link_status }
falsepositives:
  - "The cause has been resolved, and the current sync will complete."
  - "The capture has a gap, which may hide the end of the transfer."
references:
  - "valkey-io/valkey#4103"
  - "valkey-io/valkey#3044"
  - "redis/redis#11534"
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
fix:
  - advice:
      - text: Find out from the logs of both servers why the sync fails.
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
  replica_disk:
    message: "{replica:node} cannot complete a full sync from {master:node}"
    cause: "the replica's disk is full"
    fix:
      - advice:
          - text: Free up space on the replica's disk.
            on: replica
            shell: df -h {replica.dir}
            read_only: true
          - text: "{replica.volume_advice}"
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
  buffer:
    message: "{replica:node} cannot complete a full sync from {master:node}"
    cause: "writes during the sync overflow the replica output buffer"
    fix:
      - advice:
          - text: If the master has memory to spare, let it buffer more writes for its replicas. Use limits higher than
              the current ones.
            on: master
            set: client-output-buffer-limit "slave 1gb 512mb 120"
          - text: If the buffer still overflows, reduce the write load until the sync completes.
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
  capture:
    title: A full sync to a replica was interrupted
    severity: error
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
          ELSE '' END AS why
      FROM resync AS r
      JOIN flow AS f ON f.stream = r.stream AND f.holes = 0 AND f.one_sided = 0
      WHERE r.answer IN ('full', 'sync') AND r.transfer_finished = 0
      GROUP BY r.replica, r.replica_port, r.master
    message: >-
      The full sync from {master:node} to {replica:node} was interrupted {count:plural(time)} (frame {frame}){why}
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
            if: why = master
            on: master
            set: client-output-buffer-limit "slave 1gb 512mb 120"
          - text: Raise the timeout on both servers above the time that a full sync takes.
            if: why = timeout
            on: master
            set: repl-timeout 300
          - on: replica
            set: repl-timeout 300
          - text: Check the free disk space and memory on the master's host.
            if: why = no_rdb
