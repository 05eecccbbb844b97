title: The daemonize setting does not match the systemd service type
severity: warning
basis: observation
key: [source]
subjects: [node]
sql: |
  SELECT f.node AS node, f.file AS file, s.source AS source, s.type AS type,
    IIF(s.type = 'forking', 'no', 'yes') AS daemonize, IIF(s.type = 'forking', 'yes', 'no') AS right
  FROM config_file AS f
  JOIN supervisor AS s ON s.config = f.file
  LEFT JOIN config AS c ON c.origin = f.file AND c.node = f.node AND c.name = 'daemonize'
  LEFT JOIN config AS v ON v.origin = f.file AND v.node = f.node AND v.name = 'supervised'
  WHERE s.type = 'forking' AND LOWER(COALESCE(s.daemonize, c.value, 'no')) <> 'yes'
    OR s.type IN ('simple', 'exec', 'notify') AND LOWER(COALESCE(s.daemonize, c.value, 'no')) = 'yes'
      -- A server ignores "daemonize yes" when the "supervised" setting enables systemd supervision.
      AND NOT (s.type = 'notify' AND LOWER(COALESCE(s.supervised, v.value, 'no')) IN ('systemd', 'auto'))
message: '{node:node} is configured with "daemonize {daemonize}", which conflicts with Type={type} in {source}'
impact: If this unit starts the server, systemd considers the service finished or failed, and stops the server.
explain: |
  With daemonize yes a server goes into the background and the original process exits. A service of Type=simple, exec or
  notify treats that as the server exiting; a service of Type=forking expects the process to exit, and times out if it
  does not.
explains: [host/restart-loop]
evidence: [{ source: "{source}", text: "Type={type}" }, { source: "{file}", text: "daemonize {daemonize}" }]
falsepositives: ["The unit is not enabled and the server is started by hand."]
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/admin/"]
fix:
  - advice:
      - text: Set daemonize to the value that a unit with Type={type} expects. If {source} passes --daemonize, change
          that option too, and reload systemd.
        if: not in container
        config: daemonize {right}
      - text: Type=notify also requires a server that was built with systemd support. Otherwise, use Type=simple.
        if: [type = notify, not in container]
        config: supervised systemd
cases:
  container:
    title: The main process of a container is configured to daemonize
    severity: error
    basis: observation
    key: [place]
    sql: |
      SELECT MIN(c.node) AS node, s.file || ':' || s.line AS place
      FROM container AS c
      JOIN config AS s ON s.node = c.node AND s.name = 'daemonize' AND LOWER(s.value) = 'yes'
      WHERE c.is_main_process = 1
      GROUP BY s.file, s.line
    message: '{place}: {node:node} sets "daemonize yes", so the main process of its container exits immediately'
    impact: "The container exits with code 0, which stops the server."
    evidence: [{ source: "{place}", text: "daemonize yes" }]
    fix:
      - advice:
          - text: Set daemonize to no at {place}.
