title: A server is restarted repeatedly
severity: warning
basis: observation
blocks: [promotion, start]
key: [node]
subjects: [node]
sql: |
  SELECT e.node AS node, e.file AS file, e.recent_count AS times,
    IIF(s.recent_count * 2 > e.recent_count, 'shut_down', 'killed') AS how,
    -- Before 7.2, loglevel warning logs each start, but not that the server is ready.
    IIF(COALESCE(y.recent_count, IIF(t.loading = 0, e.recent_count, 0)) * 2 < e.recent_count,
      'while_loading', 'when_ready') AS stage,
    -- A few clean restarts may be an operator's work, and a loop that has ended does no more harm.
    IIF(e.age_seconds < 600 AND (e.recent_count >= 8 OR MIN(COALESCE(s.recent_count, 0),
      COALESCE(y.recent_count, IIF(t.loading = 0, e.recent_count, 0))) * 2 <= e.recent_count),
      'error', NULL) AS severity,
    e.age_seconds AS last_seconds, e.age_seconds >= 600 AS is_over
  FROM log_event AS e
  LEFT JOIN log_event AS s ON s.node = e.node AND s.kind = 'shutdown-requested'
  LEFT JOIN log_event AS y ON y.node = e.node AND y.kind = 'ready'
  LEFT JOIN node AS n ON n.node = e.node
  LEFT JOIN server_status AS t ON t.node = e.node
  LEFT JOIN maintenance AS p ON p.node = e.node
  LEFT JOIN log_event AS c ON c.node = e.node AND c.kind IN ('crash', 'last-word') AND c.recent_count > 0
  -- Skip servers that share a log file, because the startup messages cannot be attributed to one server.
  LEFT JOIN log_event AS o ON o.file = e.file AND o.first_at = e.first_at AND o.node <> e.node
  WHERE e.kind = 'started' AND e.recent_count - COALESCE(p.recent_restarts, 0) >= 4
    AND (
      -- If the server gets as far as loading its data, or is told to shut down, a startup error is unlikely.
      -- Another process is probably restarting the server.
      e.age_seconds < 60 AND (y.recent_count >= 4 OR s.recent_count >= 3 OR t.loading)
      -- A few clean restarts are probably maintenance. Report only repeated unclean restarts, or 8 or more of any kind.
      OR e.age_seconds < 3600 AND n.state = 'answered'
        AND (e.recent_count - COALESCE(s.recent_count, 0) >= 4 OR e.recent_count >= 8)
    )
    AND c.node IS NULL AND o.node IS NULL
  GROUP BY e.node
message: "{node:node} was repeatedly {how} and restarted ({times} starts in ten minutes){stage}"
impact: "Each restart disconnects the clients. Unless the restarts were manual, suspect a health check or supervisor."
words:
  how: { shut_down: shut down, killed: killed }
  stage: { while_loading: ". The server had no time to finish loading its data", when_ready: "" }
explain: |
  The server starts normally and does not crash, so something else stops it. Typical causes are a liveness probe that
  lacks the password, and a systemd unit whose Type does not match daemonize and supervised.
breaks: [process]
explains: [network/bus-port-blocked, host/server-not-started, replication/full-sync-loop, persistence/loading-long]
evidence:
  - { source: "{file}", text: "{times} starts" }
falsepositives:
  - "An operator is restarting the server manually."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/signals/"
fix:
  - advice:
      - text: Find out what stops the server. If it is systemd, raise TimeoutStartSec so that the dataset has time to
          load.
        if: not in container
        shell: journalctl --since -10min | grep -iE 'redis|valkey'
        where: host
        read_only: true
      - text: Find out what stops the container. Its startup probe or start period must allow enough time to load the
          dataset.
        if: in container
        server: status
      - text: Make sure that the health check authenticates, and accepts the reply LOADING.
cases:
  reported:
    title: A server restarts repeatedly without becoming ready
    severity: error
    basis: inferred_cause
    rests_on: starts that the log never shows to finish
    sql: |
      SELECT r.node AS node, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'unfinished-start'
    message: "{node:node} is repeatedly killed during startup and logs no reason"
    cause: "the server may run out of memory, or a health check or start timeout may expire while it loads its data"
    impact: "The server can't serve clients."
    evidence: [{ source: "{source}", text: "{text}" }]
