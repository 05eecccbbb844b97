title: Clients are allowed to run dangerous commands
severity: notice
harm: later
applies: ">=6.0"
key: [node, what]
subjects: [node]
topics: [enable-debug-command, enable-module-command, enable-protected-configs]
sql: |
  SELECT c.node AS node, c.name AS what, c.value AS value, 'setting' AS kind, NULL AS holders
  FROM config AS c
  WHERE c.origin = 'live' AND c.value = 'yes' AND c.name IN ('enable-debug-command', 'enable-module-command')
  UNION ALL
  SELECT u.node, u.user, COUNT(*), 'user',
    (SELECT GROUP_CONCAT(o.node, ' ') FROM acl_user AS o WHERE o.user = u.user AND o.origin = 'live')
  FROM acl_user AS u
  JOIN client AS k ON k.node = u.node AND k.user = u.user AND k.kind IN ('normal', 'pubsub') AND k.own IS NOT 1
    -- Skip connections from Sentinels, because Sentinels need commands in the @dangerous category.
    AND k.sentinel IS NULL
  WHERE u.origin = 'live' AND u.is_on = 1 AND u.dangerous = 1 AND u.user <> 'default'
  GROUP BY u.node, u.user
  -- Operators may need dangerous commands, but applications should not have them.
  -- A user with three or more connections is probably an application.
  HAVING COUNT(*) >= 3
message: "The {kind} \"{what}\" on {node:node} allows clients to run dangerous commands"
impact: "A compromised or buggy client can crash the server, load code into it, or delete all data."
words:
  kind:
    setting: setting
    user: ACL user
explain: |
  The category @dangerous contains commands that applications rarely need: CONFIG, DEBUG, FLUSHALL, KEYS, MODULE,
  SHUTDOWN and the like. enable-debug-command and enable-module-command make DEBUG and MODULE, the two most dangerous
  commands, available to all clients. Both settings are disabled by default since 7.0. A user with +@all can run the
  other commands. An application's user should have only the commands that the application calls, and -@dangerous.
breaks: [equal_settings]
evidence: [{ source: "{node:node}", text: "{what} ({kind}): {value}" }]
falsepositives:
  - "An operator or a tool is connected, with one or two connections."
  - "A test environment in which DEBUG is enabled intentionally."
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/security/acl/"]
fix:
  - advice:
      - text: Revoke the @dangerous category, unless the user needs one of its commands, such as INFO, KEYS, SORT or the
          replication commands.
        if: kind = user
        on: holders
        run: ACL SETUSER {what} -@dangerous
        optional: true
      - on: holders
        run: ACL SAVE
      - text: Disable the setting in the config file, because it can't be changed at runtime.
        if: kind = setting
        config: "{what} no"
      - text: Then restart one node at a time, replicas first. Check before each restart that the node can be stopped
          safely.
        if: kind = setting
        rcdoctor: ok-to-stop {all.seed} {node}
