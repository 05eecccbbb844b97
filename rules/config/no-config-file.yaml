title: A node can't persist config changes
severity: warning
basis: observation
harm: later
key: [node]
subjects: [node]
optional: [pod]
sql: |
  SELECT n.node AS node, n.config_file AS file, e.text AS text, e.file AS log,
    IIF(n.config_file = '', NULL, 'rewrite_failed') AS "case"
  FROM node AS n
  LEFT JOIN log_event AS e ON e.node = n.node AND e.kind = 'config-rewrite-failed' AND e.since_start = 1
  LEFT JOIN log_event AS w
    ON w.node = e.node AND w.file = e.file AND w.kind = 'config-rewritten' AND w.last_at > e.last_at
  WHERE n.state = 'answered' AND n.role IS NOT 'sentinel'
    -- Skip containers, which are commonly configured with command-line arguments instead of a config file.
    AND n.node NOT IN (SELECT p.node FROM pod AS p)
    AND (n.config_file = '' AND n.cluster_enabled = 1 OR e.kind IS NOT NULL AND w.kind IS NULL)
message: "{node:node} can't persist its settings: it was started without a config file"
impact: "Runtime changes and repairs, including passwords, are lost when the node restarts."
explain: |
  CONFIG REWRITE writes the running settings into the file with which the server was started. Without such a file the
  reply is "The server is running without a config file". If the server's user can't write to the file or its directory,
  the command returns a system error. The usual cause is a container that starts the server with command-line options
  only.
evidence: [{ source: "{node:node} INFO server", text: "config_file:" }, { source: "{log}", text: "{text}" }]
falsepositives:
  - "All settings are passed as options by a unit file, a chart or an image. In that case, change them there."
references: ["https://redis.io/docs/latest/commands/config-rewrite/"]
fix:
  - advice:
      - text: Put the server's options in a config file, and pass that file as the first argument at the next restart.
          The server's user must be able to write the file and its directory.
        if: not in container
      - text: Keep all settings in the container's arguments, or mount a config file and pass it as the first argument.
        if: in container
cases:
  rewrite_failed:
    message: "{node:node} can't persist its settings: CONFIG REWRITE failed"
    evidence: [{ source: "{log}", text: "{text}" }]
    fix:
      - advice:
          - text: The user that runs the process needs write access to the config file and its directory. If that is a
              system directory such as /etc, use a subdirectory of its own instead. If the file is read-only on purpose,
              edit the source that it is deployed from.
            if: not in container
            shell: namei -l {file}
            read_only: true
          - text: Then persist the running settings.
            if: not in container
            run: CONFIG REWRITE
          - text: Edit the ConfigMap or other source of the mounted config file. Alternatively, start the server with a
              writable copy of the file.
            if: in container
