title: A server has stopped and has not been restarted
severity: error
basis: observation
fix_kind: repair
key: [node]
subjects: [node]
confirm: 2s
sql: |
  SELECT s.node AS node, s.machine AS machine, s.log_file AS log_file, s.silent_seconds AS silent_seconds,
    h.uptime_seconds AS uptime_seconds, e.text AS text, MIN(s.silent_seconds, h.uptime_seconds) AS seconds,
    CASE WHEN s.silent_seconds + 3 > h.uptime_seconds THEN 'booted' WHEN e.kind IS NOT NULL THEN 'shut_down'
      WHEN d.kind IS NOT NULL THEN 'not_loaded' ELSE 'killed' END AS what,
    IIF(s.unit_enabled = 'enabled', NULL, s.unit) AS disabled_unit, a.lasting AS lasting
  FROM stopped_server AS s
  JOIN host AS h ON h.machine = s.machine
  LEFT JOIN absent_member AS a ON a.node = s.node
  LEFT JOIN log_event AS e ON e.node = s.node AND e.file = s.log_file AND e.kind = 'stopped'
    AND e.since_start IS NOT 0
  -- The log still has this error after the damaged file has been repaired or moved away.
  LEFT JOIN log_event AS d ON d.node = s.node AND d.kind IN ('rdb-corrupt', 'aof-corrupt') AND d.since_start = 1
    AND d.text NOT LIKE '%permission denied%'
  WHERE what IN ('booted', 'shut_down')
    -- Other rules report the other reasons for an exit.
    OR s.silent_seconds IS NOT NULL AND s.node IN (SELECT l.node FROM log_event AS l) AND NOT EXISTS (
      SELECT 1 FROM log_event AS o WHERE o.node = s.node AND o.since_start IS NOT 0 AND o.kind IS NOT d.kind
        AND o.kind IN ('crash', 'signal', 'assertion', 'out-of-memory', 'config-file-error', 'acl-error',
          'module-error', 'port-too-high', 'port-in-use', 'listen-failed', 'nodes-conf-corrupt', 'nodes-conf-in-use',
          'nodes-conf-unwritable', 'rdb-corrupt', 'aof-corrupt', 'aof-write-failed', 'disk-full', 'last-word',
          'rdb-version-too-new', 'stopped')
        AND o.text NOT LIKE 'Server initialized%' AND o.text NOT LIKE 'Configuration loaded%'
        AND o.text NOT LIKE '%just started'
    )
  GROUP BY s.node
message: '{node:node} is not running on host "{machine}"'
cause: "{what}"
impact: "The server and its dataset are unavailable to clients."
words:
  what:
    booted: "the server has not been started since the host booted {seconds:duration} ago"
    shut_down: "the server was shut down {seconds:duration} ago"
    not_loaded: "the server could not load a data file at its last start, {seconds:duration} ago"
    # A server may log nothing for days, so the time of the last log entry is not the time of the kill.
    killed: "the process was probably killed (its last log entry was {seconds:duration} ago)"
explain: |
  A server that shuts down cleanly logs "Redis is now ready to exit, bye bye". A server that is killed (kill -9, or the
  OOM killer) logs nothing. If the last log entry is older than the host's uptime, the server has not run since the
  boot. Usually the service is not enabled, or it was stopped for maintenance and never started again.
symptom_of: [startup]
breaks: [process]
evidence:
  - { source: "{machine} /proc/uptime", text: "up for {uptime_seconds:duration}" }
  - { source: "{machine} {log_file}", text: "last written {silent_seconds:duration} ago" }
  - { source: "{machine} {log_file}", text: "{text}" }
falsepositives:
  - "The host is under maintenance."
  - "A start was attempted, but the server exited before it opened its log. In that case, its config file shows the
    reason."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/install/install-stack/linux/"
fix:
  - title: "start the server the same way as before"
    risk: disruptive
    procedure: recover-nodes
  - advice:
      - text: Start the server.
        server: start
      - text: As root, enable the unit so that the server starts at boot.
        if: not in container
        shell: systemctl enable {disabled_unit}
        where: host
