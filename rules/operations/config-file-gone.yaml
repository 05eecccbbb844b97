title: The config file of a running node was deleted
severity: warning
basis: observation
harm: later
blocks: [restart]
key: [node]
subjects: [node]
confirm: 2s
optional: [runs_from]
sql: |
  SELECT r.node AS node, r.file AS path FROM runs_from AS r
  -- Without access to the process, rcdoctor can't tell whether the path belongs to a container.
  JOIN host_process AS p ON p.node = r.node AND p.working_folder IS NOT NULL
  WHERE r.missing = 1
    -- A config that was passed through a pipe never had a file.
    AND r.file NOT LIKE '/dev/fd/%' AND r.file NOT LIKE '/proc/%'
message: "{node:node} was started with the config file {path}, which no longer exists"
impact: "The node keeps running, but it cannot be restarted with that file."
explain: |
  A server reads its config file once, at startup. If the file is deleted or moved afterwards nothing happens until the
  next restart.
  To check manually: config_file in INFO server, and ls on that path.
evidence: [{ node: node, info: config_file }]
falsepositives: ["The file was moved, and the start command already has the new path."]
references: ["https://redis.io/docs/latest/commands/config-rewrite/"]
fix:
  - advice:
      - text: Restore the config file. If there is no copy, let the running server write a new file. The directory must
          exist, and the server's user must be able to write to it.
        run: CONFIG REWRITE
      - text: If the deleted file had include or rename-command lines, add them by hand. CONFIG REWRITE does not restore
          them.
