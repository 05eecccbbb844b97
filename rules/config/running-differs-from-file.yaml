title: The running configuration of a node differs from its config file
severity: notice
basis: observation
fix_kind: choice
harm: later
key: [node]
subjects: [node]
topics: ["{names}"]
sql: |
  SELECT d.node AS node, COUNT(*) AS settings, MIN(r.file) AS file,
    GROUP_CONCAT(d.name || ' ' || CASE d.running WHEN '' THEN '""' ELSE d.running END, ', ') AS running,
    GROUP_CONCAT(d.name || ' ' || CASE d.written WHEN '' THEN '""' ELSE d.written END, ', ') AS written,
    GROUP_CONCAT(d.name, ', ') AS names,
    -- A different port suggests that servers share the file, and CONFIG REWRITE would give all of them one identity.
    SUM(d.name = 'port') AS other_port,
    -- A running setting that is missing from the config file was probably added with CONFIG SET after startup.
    MIN(d.name <> 'port' AND COALESCE(d.lost_on_restart, d.line IS NULL)) AS is_new
  FROM (SELECT * FROM config_difference AS c WHERE c.secret = 0 ORDER BY c.name) AS d
  JOIN runs_from AS r ON r.node = d.node
  GROUP BY d.node
message: "The running configuration of {node:node} differs from {file} in {settings:plural(setting)}: {names}"
impact: "The node will switch to the values in its config file at the next restart, unless command-line options override
  them."
explain: |
  CONFIG SET changes only the running configuration. Any restart, including one after a crash or by a supervisor,
  restores the values in the config file. Conversely, an edit to the file takes effect only at the next start. The
  values are compared after units, old names (slave-*) and the word order are normalized; a missing line stands for the
  default. Decide which value is intended before an unplanned restart occurs.
symptom_of: [saved_settings]
explains: [persistence/restart-loses-keys, config/restart-would-fail]
evidence: [{ source: "{node:node} CONFIG GET", text: "{running}" }, { source: "{file}", text: "{written}" }]
falsepositives:
  - "The server is started with options on its command line, which override the file each time."
  - "An operator made an intentional, temporary change."
references: ["https://redis.io/docs/latest/commands/config-rewrite/"]
fix:
  - title: "persist the running values"
    risk: safe
    procedure: keep-running
  - advice:
      - text: If the running values are correct, write them to the config file. If the file is correct, apply its values
          with CONFIG SET instead.
        if: not other_port
        run: CONFIG REWRITE
        optional: true
      - text: If these settings are not command-line options, correct the config file by hand. Do not use CONFIG REWRITE
          if several servers share the file.
        if: other_port
