title: An ACL file has an invalid line
severity: error
basis: observation
blocks: [start, restart]
obstacles: [cannot_start]
key: [node, file]
subjects: [node]
optional: [node, config_file, log_event]
sql: |
  WITH server AS (
    SELECT n.node, n.flavour, n.version_num FROM node AS n WHERE n.version_num IS NOT NULL
    UNION SELECT f.node, f.flavour, f.version_num FROM config_file AS f WHERE f.version_num IS NOT NULL
  ),
  problem AS (
    SELECT p.*, EXISTS (
        SELECT 1 FROM log_event AS e WHERE e.node = p.node AND e.kind = 'acl-error' AND e.since_start = 1
      ) AS logged
    FROM config_problem AS p
  )
  SELECT p.node AS node, p.file AS file, MIN(p.line) AS line, p.text AS text,
    -- Some versions accept comments or duplicate users, so without a version the line is only suspicious.
    IIF(p.kind = 'bad-acl-line' OR p.logged OR EXISTS (SELECT 1 FROM server), NULL, 'unknown_version') AS "case"
  FROM problem AS p
  WHERE p.kind = 'bad-acl-line'
    OR p.kind = 'duplicate-acl-user' AND p.node NOT IN (SELECT s.node FROM server AS s WHERE s.version_num < 70000)
    OR p.kind = 'acl-comment'
      AND p.node NOT IN (SELECT s.node FROM server AS s WHERE s.flavour = 'redis' AND s.version_num >= 80800)
    -- Valkey 9.1.0 saves a database rule for every ACL user, and older servers reject an ACL file with database rules.
    OR p.kind = 'young-acl-rule' AND (
      p.logged OR EXISTS (SELECT 1 FROM server AS s WHERE s.flavour = 'redis' OR s.version_num < 90100)
        AND p.node NOT IN (SELECT s.node FROM server AS s WHERE s.version_num >= 90100)
    )
    OR p.kind = 'acl-role' AND (
      p.logged OR p.node IN (SELECT s.node FROM server AS s WHERE s.flavour = 'redis' OR s.version_num < 90200)
    )
  GROUP BY p.file, "case"
message: "Line {line} of {file} is invalid: {text}"
impact: "The server will not start with this file, and ACL LOAD rejects the entire file."
explain: |
  An aclfile holds one user per line, "user NAME RULES". Redis 8.8 also accepts comments, but Redis 8.6 and Valkey 9.1
  do not. A server that finds an invalid line at startup logs "Aborting startup because of ACL errors" and exits. On a
  running server, ACL LOAD fails and changes nothing. The line is not quoted here, since it may hold a password. ACL
  SAVE in Valkey 9.1.0 adds alldbs to every user; older servers refuse such a file, so the rollback of rcdoctor upgrade
  removes that rule.
breaks: [startup]
explains: [auth/acl-users-drift]
evidence: [{ source: "{file}:{line}", text: "{text}" }]
falsepositives:
  - "The line has a database rule, and only Valkey 9.1 or later reads the file."
references: ["valkey-io/valkey#3915", "https://redis.io/docs/latest/operate/oss_and_stack/management/security/acl/"]
fix:
  - advice:
      - text: Correct line {line} of {file} before the server next starts.
        shell: sed -n {line}p {file}
        read_only: true
cases:
  unknown_version:
    title: An ACL file has a line that most server versions reject
    severity: warning
    key: [node, file, line]
    message: "Line {line} of {file} may be invalid: {text}"
    impact: "The version of the server is unknown. If the server rejects the line, it will not start."
