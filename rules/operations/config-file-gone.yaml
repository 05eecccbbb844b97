title: The config file of a running node was deleted
severity: warning
harm: later
blocks: [restart]
key: [node]
subjects: [node]
confirm: 2s
sql: |
  SELECT n.node AS node, n.config_file AS path
  FROM node AS n
  JOIN host_process AS p ON p.node = n.node
  WHERE n.state = 'answered' AND n.config_file <> ''
    AND NOT EXISTS (SELECT 1 FROM config_file AS f WHERE f.node = n.node)
    -- A config file also looks deleted if rcdoctor can't access the host's files.
    -- Another readable config file on the same host shows that rcdoctor has access.
    AND EXISTS (SELECT 1 FROM config_file AS f JOIN host_process AS o ON o.node = f.node AND o.machine = p.machine)
    AND NOT EXISTS (
      SELECT 1 FROM collection AS c WHERE c.collector = 'config file' AND c.status <> 'ok' AND c.node = n.node
    )
    AND NOT EXISTS (SELECT 1 FROM runs_from AS r WHERE r.node = n.node AND r.reason LIKE '%Permission denied%')
message: "{node:node} was started with the config file {path}, which no longer exists"
impact: "The node keeps running, but it cannot be restarted, and CONFIG REWRITE has no file to update."
explain: |
  A server reads its config file once, at startup. If the file is deleted or moved afterwards nothing happens until the
  next restart.
  To check manually: config_file in INFO server, and ls on that path.
breaks: [saved_settings]
evidence: [{ node: node, info: config_file }]
falsepositives:
  - "The server runs in a container, where the path refers to a different file."
references: ["https://redis.io/docs/latest/commands/config-rewrite/"]
fix:
  - advice:
      - text: Recreate the config file while the server is still running. Create an empty file as the server's user,
          then run CONFIG REWRITE.
        shell: touch {path}
      - run: CONFIG REWRITE
      - text: If the deleted file had include or rename-command lines, add them by hand. CONFIG REWRITE does not restore
          them.
