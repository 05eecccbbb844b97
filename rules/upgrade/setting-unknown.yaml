title: A config file has a setting that the target version does not support
severity: error
basis: observation
blocks: [upgrade]
key: [file, line]
subjects: [node]
sql: |
  SELECT s.node AS node, s.name AS name, s.file AS file, s.line AS line, u.name AS target
  FROM upgrade_setting AS s CROSS JOIN upgrade AS u
  WHERE s.file IS NOT NULL AND s.user IS NULL
  GROUP BY s.file, s.line
message: "{target} does not support the setting \"{name}\" ({file}:{line})"
impact: "The upgraded server will not start with this config file."
explain: |
  A server fails to start if its config file contains an unknown setting. Redis and Valkey diverged after 7.2, so config
  files of later versions are not interchangeable. Most settings that were removed in a newer version of the same
  product are silently ignored. A running server does not report whether a setting comes from its config file. Use --ssh
  to let rcdoctor read the files.
topics: [upgrade]
evidence: [{ source: "{file}:{line}", text: "{name}" }]
falsepositives:
  - "A release that is newer than rcdoctor's table of settings."
  - "The file could not be read, and the setting is not in it."
references: ["src/config.c"]
fix:
  - advice:
      - text: Review the line with the unsupported setting, and delete it before you start the new version. Editing the
          file does not affect the running server.
        shell: sed -n {line}p {file}
        read_only: true
cases:
  unread_file:
    title: Config files may contain settings that the target version does not support
    severity: warning
    basis: observation
    key: [target]
    sql: |
      SELECT u.name AS target, MIN(s.node) AS node, COUNT(DISTINCT s.node) AS nodes,
        GROUP_CONCAT(DISTINCT s.name) AS names, REPLACE(GROUP_CONCAT(DISTINCT s.name), ',', '|') AS pattern,
        COALESCE(NULLIF(MIN(n.config_file), ''), 'redis.conf') AS file
      FROM upgrade_setting AS s CROSS JOIN upgrade AS u
      LEFT JOIN node AS n ON n.node = s.node
      WHERE s.file IS NULL AND s.user IS NULL
      GROUP BY u.name
    message: "{target} does not support these settings, which {nodes:plural(node currently has|nodes currently have)}:
      {names}"
    impact: "The upgraded server will not start if its config file contains any of these settings."
    evidence: [{ source: "{node} CONFIG GET", text: "{names}" }]
    fix:
      - advice:
          - text: Search the config file of every node for these settings, and delete the lines that set them.
            shell: grep -nwE {pattern} {file}
            read_only: true
  acl_rule:
    title: An ACL user has a rule that the target version does not support
    basis: observation
    key: [node, user]
    sql: |
      SELECT s.node AS node, s.user AS user, GROUP_CONCAT(DISTINCT s.name) AS names, u.name AS target,
        COALESCE(MAX(s.file || ':' || s.line), s.node || ' ACL LIST') AS source
      FROM upgrade_setting AS s CROSS JOIN upgrade AS u
      WHERE s.user IS NOT NULL
      GROUP BY s.node, s.user
    message: '{target} does not support these rules of the user "{user}" on {node:node}: {names}'
    impact: "{target} will not start with a config or ACL file that contains these rules."
    evidence: [{ source: "{source}", text: "{names}" }]
    fix:
      - advice:
          - text: Remove the unsupported rules from the user, both on the running server and in the config or ACL file.
              Removing a database rule gives the user access to all databases.
