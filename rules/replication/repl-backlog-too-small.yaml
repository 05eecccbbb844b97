title: The replication backlog is too small for a short interruption
severity: warning
basis: observation
fix_kind: choice
harm: later
key: [node]
subjects: [node]
topics: [repl-backlog-size]
confirm: 2s
sql: |
  WITH written AS (
    -- Only the second scan has the rate of the offset. The first uses the input, which also includes reads.
    SELECT r.node AS node, CAST(COALESCE(o.per_second, i.value * 1024, 0) AS INTEGER) AS rate
    FROM replication AS r
    LEFT JOIN rate AS o ON o.node = r.node AND o.name = 'master_repl_offset'
    LEFT JOIN info AS i ON i.node = r.node AND i.field = 'instantaneous_input_kbps'
  )
  SELECT r.node AS node, r.backlog_bytes AS backlog_bytes, a.partial_syncs_refused AS refused, w.rate AS rate,
    -- The current rate may be a burst, so the backlog is limited to a tenth of the dataset.
    MAX(1048576, MIN(w.rate * 120, COALESCE(m.dataset_bytes, 0) / 10)) AS wanted,
    r.node AS tunable, 'repl-backlog-size' AS name
  FROM replication AS r
  JOIN written AS w ON w.node = r.node
  JOIN process AS p ON p.node = r.node
  LEFT JOIN activity AS a ON a.node = r.node
  LEFT JOIN memory AS m ON m.node = r.node
  LEFT JOIN log_event AS e ON e.node = r.node AND e.kind = 'backlog-too-short' AND e.age_seconds < 600
    AND e.since_start IS NOT 0
  WHERE r.role = 'master' AND r.replicas > 0
    AND (
      -- Always report a backlog that is smaller than the default of 1 MB.
      r.backlog_bytes < 1048576
      -- A larger backlog is too small if partial resyncs have failed and it holds less than a minute of writes.
      -- After a start, each replica is refused once, whatever the size of the backlog.
      OR (a.partial_syncs_refused > 2
        AND (p.uptime_seconds >= 3600 OR a.partial_syncs_refused > 2 + r.replicas OR e.recent_count > 2)
        AND w.rate * 60 > r.backlog_bytes AND wanted >= 2 * r.backlog_bytes)
    )
message: "The replication backlog of {node:node} is only {backlog_bytes:bytes} (repl-backlog-size)"
impact: >-
  After even a short disconnect, a replica needs a full sync. The master then forks and sends its entire dataset.
explain: |
  The backlog holds the newest writes. A replica that was briefly disconnected gets the missed writes from the backlog.
  If it missed more than the backlog holds, it needs a full sync. The backlog should hold at least one minute of writes.
  In a capture, a PSYNC with the master's own replication ID is then answered with FULLRESYNC.
  To check manually: sync_partial_err in INFO stats counts the rejected partial resyncs.
breaks: [saved_settings]
evidence:
  - { node: node, info: repl_backlog_size }
  - { node: node, info: sync_partial_err }
  - { source: "current write rate", text: "{rate:bytes} per second" }
falsepositives:
  - "A partial resync is rejected when a replica connects for the first time."
  - "A small backlog on a master that receives no writes."
  - "The master was restarted, so its replication ID changed."
references:
  - "redis/redis#13404"
  - "redis/redis#11534"
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
fix:
  - title: enlarge the replication backlog on all nodes
    risk: safe
    procedure: enlarge-buffer
cases:
  capture:
    basis: observation
    harm: now
    sql: |
      SELECT r.master AS node, r.replica || COALESCE(':' || r.replica_port, '') AS replica, COUNT(*) AS count,
        MIN(r.frame) AS frame, r.offset - r.asked_offset AS missed, r.stream AS stream,
        MAX(67108864, COALESCE(r.offset - r.asked_offset, 0) * 2) AS wanted
      FROM resync AS r
      WHERE r.answer IN ('full', 'second_channel') AND r.asked_replid = r.replid
        AND r.asked_offset BETWEEN 1 AND r.offset
      GROUP BY r.master
    message: >-
      {replica:node} needed a full sync from {node:node} because it had missed {missed:bytes} of writes, more than the
      backlog held (frame {frame})
    evidence:
      - source: "{replica:node} to {node:node}"
        text: "PSYNC with the master's replication ID returned FULLRESYNC: frame {frame}, tcp.stream eq {stream}"
    fix:
      - advice:
          - text: If the master has memory to spare, enlarge the backlog to cover such an interruption.
            set: repl-backlog-size {wanted}
  reported:
    basis: observation
    sql: |
      SELECT r.node AS node, r.count AS count, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'backlog-too-short'
    message: >-
      {node:node} rejected a partial resync {count:plural(time)}: the replica had missed more writes than the backlog
      holds
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: >-
              Enlarge the backlog, replacing BACKLOG_SIZE with the volume of writes in two minutes. Then find out why
              the replica was disconnected.
            set: repl-backlog-size {BACKLOG_SIZE}
