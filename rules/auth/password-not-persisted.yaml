title: A running server's password differs from its config file
severity: warning
basis: observation
fix_kind: repair
harm: later
blocks: [any_restart]
obstacles: [locked_out, link_refused, protected_mode]
key: [node, name]
subjects: [node]
optional: [acl_password]
sql: |
  WITH accepted AS (
    SELECT p.node AS node, p.value_no AS value_no FROM acl_password AS p WHERE p.origin = 'live' AND p.user = 'default'
  )
  SELECT d.node AS node, d.name AS name, r.file AS file, COALESCE(d.file || ':' || d.line, r.file) AS place,
    CASE WHEN d.overridden THEN 'command_line' WHEN live.is_set = 0 THEN 'only_in_file'
      WHEN written.is_set = 1 THEN 'different' END AS "case",
    live.is_set = 1 AND written.is_set = 0 AS is_new
  FROM config_difference AS d
  JOIN runs_from AS r ON r.node = d.node
  JOIN secret AS live ON live.node = d.node AND live.name = d.name AND live.origin IS NULL
  JOIN secret AS written ON written.node = d.node AND written.name = d.name AND written.origin = r.origin
  WHERE d.name IN ('requirepass', 'masterauth')
    -- CONFIG GET requirepass returns an outdated password after ACL SETUSER changes the default user's password.
    -- The config file is therefore correct if it has the password that the server really accepts.
    AND (d.name = 'requirepass' AND (d.node, written.value_no) IN accepted
      AND (d.node, live.value_no) NOT IN accepted) IS NOT TRUE
message: >-
  {name} is set on {node:node} but not in its config file, so the setting will be lost at the next restart, unless it is
  passed on the command line
impact: >-
  After a restart, clients or replicas may be locked out, or the server may be open to anyone. Replication can stop
  silently.
explain: |
  CONFIG SET requirepass and masterauth apply only until the process exits. A node that restarts loads the passwords
  from its config file, while the other nodes keep their current passwords. The passwords then differ across the
  cluster.
  To check manually: compare CONFIG GET on the running node with the config file. rcdoctor compares the passwords
  without storing them.
symptom_of: [saved_passwords]
explains: [config/masterauth-missing-in-file]
evidence: [{ source: "{node:node} CONFIG GET {name}", text: "set" }, { source: "{place}", text: "{name} not set" }]
falsepositives:
  - "A password change is under way and the files are written last, or by other means."
  - "The password comes from an option on the command line or from an aclfile. With an aclfile, requirepass is not
    checked."
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/security/"]
fix:
  - title: "persist the passwords"
    risk: safe
    procedure: keep-running
  - advice:
      - text: If the running passwords are correct, write them to the config file. This replaces the passwords in the
          file.
        if: not case = only_in_file
        run: CONFIG REWRITE
        optional: true
      - text: If the password is no longer wanted, remove the line at {place}. Otherwise, set the password on all
          running nodes. Set masterauth first, and then requirepass.
        if: case = only_in_file
cases:
  only_in_file:
    message: >-
      {name} is set in the config file of {node:node} but not on the running server, so the setting will take effect at
      the next restart
    evidence: [{ source: "{node:node} CONFIG GET {name}", text: "not set" }, { source: "{place}", text: "{name} set" }]
  different:
    message: "{name} on {node:node} differs from the value in its config file, so the setting will change at the next
      restart"
    evidence:
      - { source: "{node:node} CONFIG GET {name}", text: "a different password" }
      - { source: "{place}", text: "{name} set" }
  command_line:
    title: A server has a password on its command line
    severity: notice
    blocks: []
    message: "{node:node} gets {name} from its command line, and not from its config file"
    impact: "A restart with the same command line keeps the password. Other users of the host may be able to read it."
    evidence: []
    fix:
      - advice:
          - text: Move the password from the command line to the config file, before the next restart.
  overridden:
    title: A config file sets a password that has no effect
    basis: observation
    fix_kind: choice
    blocks: []
    sql: |
      SELECT s.node AS node, s.name AS name, s.file || ':' || s.line AS place, u.origin || ':' || u.line AS user_place
      FROM secret AS s
      JOIN acl_user AS u ON u.node = s.node AND u.origin = s.origin AND u.user = 'default' AND u.is_on AND u.nopass
      WHERE s.name = 'requirepass' AND s.is_set = 1
    message: 'requirepass has no effect on {node:node}, because the line "user default … nopass" overrides it'
    impact: "A server that starts with this file accepts commands without a password."
    evidence: [{ source: "{place}", text: "requirepass set" }, { source: "{user_place}", text: "user default nopass" }]
    fix:
      - advice:
          - text: CONFIG REWRITE adds such a line. To require the password, remove the line at {user_place}. Before the
              next restart, give the password to all clients, and to the replicas as masterauth.
