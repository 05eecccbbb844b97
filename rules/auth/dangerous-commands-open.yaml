title: The DEBUG or MODULE command is enabled for remote clients
severity: notice
basis: observation
harm: later
applies: ">=7.0"
key: [node, what]
subjects: [node]
topics: [enable-debug-command, enable-module-command]
sql: |
  SELECT c.node AS node, c.name AS what FROM config AS c
  WHERE c.origin = 'live' AND c.value = 'yes' AND c.name IN ('enable-debug-command', 'enable-module-command')
message: '{what} is set to "yes" on {node:node}'
impact: "Any client whose user may run that command can crash the server, or load code into it."
explain: |
  Since 7.0, DEBUG and MODULE are disabled by default, because an attacker can use them to take over the host. The value
  "local" enables them only for connections from the server's own host.
breaks: [equal_settings]
evidence: [{ node: node, config: "{what}" }]
falsepositives:
  - "A test environment in which DEBUG is enabled intentionally."
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/security/"]
fix:
  - advice:
      - text: Disable the setting in the config file, because it can't be changed at runtime.
        config: "{what} no"
      - text: Then restart one node at a time, replicas first.
        server: restart
        optional: true
