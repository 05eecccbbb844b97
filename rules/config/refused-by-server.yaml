title: A config file has a line that the server rejects
severity: error
basis: observation
fix_kind: repair
blocks: [promotion, start, restart]
obstacles: [cannot_start]
key: [node, origin, file, line]
subjects: [node]
tables:
  # These codes replace the text of an invalid config line, because the text may contain a password.
  unnamed:
    columns: [code]
    rows: [[plain_text], [prose], [no_space], [invisible_character], [not_shown]]
sql: |
  SELECT p.node AS node, p.origin AS origin, p.file AS file, p.line AS line, p.text AS text, MIN(p.kind) AS kind,
    p.assumption AS assumption
  FROM config_problem AS p
  WHERE p.kind IN ('bad-value', 'unbalanced-quotes', 'include-cycle', 'conflict', 'missing-path')
    -- The server also refuses to start if an "include" line names an unreadable file.
    OR p.kind = 'unreadable' AND p.line > 0
  GROUP BY p.node, p.origin, p.file, p.line
message: "The server rejects line {line} of {file}: {text}"
impact: "The server will not start with this file, so the node will stay down after its next restart."
words:
  fault:
    named: unknown directive "{text}"{hint}
    plain_text: "this line is plain text, not a directive. Comments must begin with #"
    prose: "this line is plain text, not a directive. Comments must begin with #"
    no_space: "a directive and its value must be separated by a space, not by \":\" or \"=\""
    invisible_character: the directive has an invisible character (a byte order mark or a non-breaking space)
    not_shown: this line does not begin with a known directive (not shown, because it may contain a password)
  hint:
    none: ""
    nearest: ', probably a typo for "{nearest}"'
explain: |
  A server reads its config file line by line, and exits at the first invalid line: an unknown directive, a value of the
  wrong type or out of range, an unknown unit, an unclosed quote, or a missing include. The server also exits if lines
  conflict (replicaof in cluster mode) or a directory or file is missing. A running node is unaffected until its next
  restart. rcdoctor recognizes the directives of Redis 3.0 to 8.12 and Valkey 7.2 to 9.2, and the values that Redis 6.2
  to 8.12 or Valkey 8.1 to 9.2 accept. New servers accept old spellings (slave-priority), but old servers reject new
  spellings. A directive that resembles no known directive may come from a newer server and is not reported, nor are
  module directives. A name is shown only if it is unlikely to be a password on a line of its own.
breaks: [startup, saved_passwords]
may_cause: [config/critical-config-drift]
evidence: [{ source: "{file}:{line}", text: "{text}" }]
falsepositives:
  - "The file was copied without the files that it includes."
  - "A newer server, a fork or a backport that accepts more."
  - "The file is meant for a different server binary than the one in PATH. Specify the binary with --server."
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/config/", "src/config.c"]
fix:
  - advice:
      - text: Correct line {line} of {file} before the server next starts.
        shell: sed -n {line}p {file}
        read_only: true
cases:
  unknown_directive:
    blocks: [start, restart]
    title: A config file has a line that is not a known directive
    basis: observation
    sql: |
      SELECT p.node AS node, p.origin AS origin, p.file AS file, p.line AS line, p.text AS text,
        p.nearest AS nearest, IIF(p.nearest IS NULL, 'none', 'nearest') AS hint, COALESCE(u.code, 'named') AS fault
      FROM config_problem AS p
      LEFT JOIN unnamed AS u ON u.code = p.text
      WHERE p.kind = 'unknown-directive'
    message: "Line {line} of {file} is invalid: {fault}"
    evidence: [{ source: "{file}:{line}", text: "{fault}" }]
    fix:
      - title: "correct the line, and start the server if it is down"
        risk: disruptive
        procedure: correct-file
      - advice:
          - text: Correct or delete line {line} of {file} before the server next starts.
            shell: sed -n {line}p {file}
            read_only: true
    breaks: [startup]
    may_cause: []
    explains: [topology/failover-stuck]
  newer_directive:
    blocks: [restart]
    title: A config file uses a directive that this server version does not support
    basis: observation
    optional: [runs_from, node, tool]
    sql: |
      WITH server AS (
        SELECT r.origin AS origin, n.flavour AS flavour, n.version_num AS num, n.flavour || ' ' || n.version AS version,
          0 AS assumed
        FROM runs_from AS r
        JOIN node AS n ON n.node = r.node AND n.version_num IS NOT NULL
        UNION ALL
        SELECT f.file, f.flavour, f.version_num, f.program, 0 FROM config_file AS f
        WHERE f.program IS NOT NULL AND NOT EXISTS (SELECT 1 FROM runs_from AS r WHERE r.origin = f.file)
        UNION ALL
        SELECT f.file, IIF(t.name = 'valkey-server', 'valkey', 'redis'), t.version_num, t.path || ' ' || t.version, 1
        FROM config_file AS f
        JOIN tool AS t ON t.name IN ('redis-server', 'valkey-server') AND t.version_num IS NOT NULL
        LEFT JOIN data_file AS d ON d.node = f.node AND d.server_version IS NOT NULL
        LEFT JOIN log_event AS e ON e.node = f.node AND e.kind = 'started'
        WHERE NOT EXISTS (SELECT 1 FROM runs_from AS r WHERE r.origin = f.file)
          -- A config file from another host may be meant for a different server version than the one installed here.
          AND f.is_local IS NOT 0 AND f.program IS NULL
          -- If the node runs Valkey, the version of the installed redis-server is irrelevant.
          AND NOT (t.name = 'redis-server' AND COALESCE(e.text, d.server_version, '') LIKE '%valkey%')
      )
      SELECT y.node AS node, y.origin AS origin, y.file AS file, y.line AS line, y.name AS name,
        MIN(s.version) AS server, (y.redis_since / 10000) || '.' || (y.redis_since / 100 % 100) AS redis_since,
        (y.valkey_since / 10000) || '.' || (y.valkey_since / 100 % 100) AS valkey_since,
        IIF(MAX(s.assumed), 'installed_server', NULL) AS assumption
      FROM recent_directive AS y
      JOIN server AS s ON s.origin = y.origin
      GROUP BY y.node, y.origin, y.file, y.line
      HAVING TOTAL(s.num >= IIF(s.flavour = 'valkey', y.valkey_since, y.redis_since)) = 0
    message: '{server} does not support the directive "{name}" on line {line} of {file}'
    evidence:
      - { source: "{file}:{line}", text: "{name}" }
      - { source: "{name}", text: "supported since Redis {redis_since}" }
      - { source: "{name}", text: "supported since Valkey {valkey_since}" }
    fix:
      - advice:
          - text: Run a server version that supports {name}, or use the older name of the setting. Delete the line only
              if you don't need the setting.
            shell: sed -n {line}p {file}
            read_only: true
    breaks: []
    may_cause: []
