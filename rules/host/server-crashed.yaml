title: A server crashed
severity: error
basis: observation
data_loss: true
blocks: [promotion, start]
key: [node]
subjects: [node]
optional: [log_event, persistence, disk]
tables:
  # These patterns match crash reports with a known cause. The list was last updated in December 2026.
  known:
    columns: [pattern, "case"]
    rows:
      - ["*slot_stats*network_bytes_out*", slot_stats]
      - ["*ACLLoadFromFile*", acl_load]
      - ["*unable to write command to disk*", replica_disk]
      - ["*OUT OF MEMORY*", out_of_memory]
      - ["*isPausedActions(PAUSE_ACTION_REPLICA)*", module_write]
sql: |
  SELECT n.node AS node, n.state AS state, c.file AS file, c.count AS times,
    COALESCE(k."case", IIF(n.state = 'answered' AND c.age_seconds > 600, 'earlier', NULL)) AS "case",
    COALESCE(a.age_seconds, c.age_seconds) AS age_seconds, COALESCE(a.text, g.text, c.text) AS text,
    -- A crash that was caused by a disk error is only a warning if the disk now has free space and writes succeed.
    IIF(k."case" = 'replica_disk' AND p.save_status = 'ok' AND p.aof_write_status = 'ok'
      AND d.free_bytes * 10 > d.total_bytes, 'warning', NULL) AS severity,
    c.age_seconds AS last_seconds, n.state = 'answered' AND c.age_seconds > 600 AS is_over
  FROM node AS n
  JOIN log_event AS c ON c.node = n.node AND c.kind = 'crash'
  LEFT JOIN log_event AS a ON a.node = n.node AND a.kind IN ('assertion', 'crash-site', 'out-of-memory')
    -- Ignore error messages that were logged before the most recent crash.
    AND a.age_seconds <= c.age_seconds IS NOT 0
  LEFT JOIN log_event AS g ON g.node = n.node AND g.kind = 'signal'
  LEFT JOIN known AS k ON a.text GLOB k.pattern
  LEFT JOIN persistence AS p ON p.node = n.node
  LEFT JOIN disk AS d ON d.node = n.node
  LEFT JOIN log_event AS s ON s.node = n.node AND s.kind = 'stopped' AND s.last_at > c.last_at
  WHERE n.state = 'answered' AND c.age_seconds < 86400
    -- After log rotation, or with loglevel warning, the log shows no start.
    OR n.state = 'refused' AND COALESCE(c.since_start, s.node IS NULL)
  GROUP BY n.node
message: "{node:node} {state} {times:plural(time)} (last crash {age_seconds:duration} ago: {text})"
impact: >-
  Each crash disconnects the clients and loses writes that were not saved or replicated. The crash may recur.
words:
  state: { answered: crashed, refused: is down after crashing }
explain: |
  A supervisor restarts a crashed server within seconds, so the only trace is a crash report in the log. The report
  shows the assertion that failed ("==> file:line … is not true") or the signal, and the command that was running.
breaks: [process]
evidence:
  - { source: "{file}", text: "{text}" }
  - { node: node, info: uptime_in_seconds }
falsepositives:
  - "The server has been upgraded since the crash."
references:
  - "valkey-io/valkey#1832"
  - "valkey-io/valkey#1912"
  - "valkey-io/valkey#1921"
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/debugging/"
fix:
  - advice:
      - text: Read the crash report, and search the Redis or Valkey issue tracker for its message.
      - if: not in container
        shell: grep -A 60 'BUG REPORT START' {file}
        read_only: true
      - if: in container
        server: previous_log
      - text: Upgrade to the latest patch release, and report the crash if it happens again.
cases:
  # A server that has been running again for a while is not the cause of a current outage.
  earlier:
    breaks: []
  slot_stats:
    fix:
      - advice:
          - text: Disable slot statistics until you have upgraded. In Valkey 8.0, the feature has a bug that crashes a
              promoted replica.
            on: all.servers
            set: cluster-slot-stats-enabled no
  acl_load:
    fix:
      - advice:
          - text: Upgrade to Valkey 8.0.3 or later. Until then, avoid ACL LOAD on replicas, which causes a crash.
  replica_disk:
    fix:
      - advice:
          - text: Repair the disk or data directory. A replica exits on purpose when it can't write to disk. The disk
              error is in the log, just above the crash report.
          - if: not in container
            shell: grep -B 10 'BUG REPORT START' {file}
            read_only: true
          - if: in container
            server: previous_log
  out_of_memory:
    fix:
      - advice:
          - text: Check LimitAS and LimitDATA in the server's systemd unit, and keep them well above maxmemory.
            if: not in container
          - text: Keep the memory limit of the container well above maxmemory.
            if: in container
          - text: Check that vm.overcommit_memory is 1.
            shell: sysctl vm.overcommit_memory
            where: host
            read_only: true
  module_write:
    fix:
      - advice:
          - text: The module writes data while a failover has paused writes. Upgrade the module, or report this bug to
              its authors.
  reported:
    title: A server crashed
    basis: observation
    sql: |
      SELECT r.node AS node, r.count AS count, r.source AS source, r.text AS text,
        (SELECT MAX(t.at) FROM timeline AS t WHERE t.node = r.node AND t.kind = 'started') AS last_at,
        (SELECT MAX(IIF(t.kind = 'started', t.seconds, 0)) >= MAX(IIF(t.kind = 'crashed', t.seconds, NULL)) AND
          MIN(IIF(t.kind = 'crashed', t.age_seconds, NULL)) > 600 FROM timeline AS t WHERE t.node = r.node) AS is_over
      FROM reported_fault AS r WHERE r.kind = 'crash'
    message: "{node:node} crashed {count:plural(time)}: {text}"
    impact: "Clients were disconnected, and writes that were not saved or replicated were lost."
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: If the server ran out of memory, add memory, and keep maxmemory well below the memory of the host or
              container.
          - text: Otherwise, upgrade to the latest patch release. Keep the complete crash report, and submit it if the
              crash happens again.
