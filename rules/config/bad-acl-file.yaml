title: An ACL file has an invalid line
severity: error
blocks: [start, restart]
key: [node, file]
subjects: [node]
optional: [node, log_event]
sql: |
  SELECT p.node AS node, p.file AS file, p.line AS line, p.text AS text
  FROM config_problem AS p
  WHERE p.kind = 'bad-acl-line'
    -- Valkey 9.1.0 saves a database rule for every ACL user, and older servers reject an ACL file with database rules.
    OR p.kind = 'young-acl-rule' AND (
      EXISTS (SELECT 1 FROM node AS n WHERE n.flavour = 'redis' OR n.version_num < 90100)
        AND p.node NOT IN (SELECT n.node FROM node AS n WHERE n.version_num >= 90100)
      OR EXISTS (SELECT 1 FROM log_event AS e WHERE e.node = p.node AND e.kind = 'acl-error' AND e.since_start = 1)
    )
  GROUP BY p.file, p.line
message: "Line {line} of {file} is invalid: {text}"
impact: "The server will not start with this file, and ACL LOAD rejects the entire file."
explain: |
  An aclfile holds one user per line, "user NAME RULES", and nothing else, not even comments. A server that finds any
  other line at startup logs "Aborting startup because of ACL errors" and exits. On a running server, ACL LOAD fails and
  changes nothing. The line is not quoted here, since it may hold a password. ACL SAVE in Valkey 9.1.0 adds alldbs to
  every user; older servers refuse such a file, so the rollback of rcdoctor upgrade removes that rule.
breaks: [startup]
explains: [auth/acl-users-drift]
evidence: [{ source: "{file}:{line}", text: "{text}" }]
falsepositives: ["Only Valkey 9.1 and later ever read the file."]
references: ["valkey-io/valkey#3915", "https://redis.io/docs/latest/operate/oss_and_stack/management/security/acl/"]
fix:
  - advice:
      - text: Correct line {line} of {file} before the server next starts.
        shell: sed -n {line}p {file}
        read_only: true
