title: A server would skip the transactions in its AOF at its next start
severity: warning
basis: observation
data_loss: true
harm: later
blocks: [start]
obstacles: [data_not_loaded]
key: [node]
subjects: [node]
optional: [node, member]
sql: |
  WITH running AS (SELECT n.node AS node FROM node AS n WHERE n.state = 'answered' AND n.origin IS NOT 'predicted')
  SELECT s.node AS node, s.file AS file, s.line AS line, s.value AS rules, s.node IN running AS is_running,
    -- A stopped replica can be started, because it then syncs from its master.
    IIF(s.node NOT IN running AND s.node IN (SELECT m.node FROM member AS m WHERE m.master IN running),
      'notice', NULL) AS severity
  FROM lossy_start AS s
  WHERE s.cause = 'transactions'
message: "{node:node} would skip the transactions in its AOF at its next start"
cause: "this release loads an AOF with the permissions of the default user, which may not write all keys"
impact: >-
  The server starts without an error, but lacks the writes of MULTI, of scripts and of some single commands. Its
  replicas then sync the incomplete dataset.
explain: |
  Some releases check each command of a transaction in the AOF against the permissions of the default user, and skip
  the command if that user may not run it. A line such as "user default off" leaves that user without any permission.
  The bug is in Redis 7.0 to 8.4.3, and in Valkey before 7.2.15, 8.0.11, 8.1.10, 9.0.6 and 9.1.2.
  A default user that is off can have all permissions, because nobody can log in as that user.
evidence: [{ source: "{file}:{line}", text: "user default" }]
falsepositives:
  - "The AOF has no transaction that the default user may not run."
references: ["https://github.com/redis/redis/pull/14545"]
fix:
  - advice:
      - text: Do not restart the server yet. Give the default user all permissions, and leave that user off. Connections
          that logged in before the user was turned off get these permissions too.
        if: [is_running, rules]
        run: ACL SETUSER default {rules:words}
      - if: [is_running, rules]
        run: ACL SAVE
      - text: Before the server starts, give the default user all permissions, and leave that user off.
        if: [not is_running, rules]
        shell: sed -i --follow-symlinks -E '/^\s*user\s+default\s/s/\s*$/ '{rules}/ {file}
      - text: Upgrade the server before its next start. Alternatively, give the clients of the default user a user of
          their own, and then change the default user to "off ~* +@all".
        if: not rules
