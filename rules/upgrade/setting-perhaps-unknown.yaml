title: Unreadable config files may have settings that the new version does not know
severity: warning
applies: ">=3.0"
key: [target]
subjects: [node]
sql: |
  SELECT u.name AS target, MIN(s.node) AS node, COUNT(DISTINCT s.node) AS nodes, GROUP_CONCAT(DISTINCT s.name) AS names,
    REPLACE(GROUP_CONCAT(DISTINCT s.name), ',', '|') AS pattern, COALESCE(NULLIF(MIN(n.config_file), ''), 'redis.conf') AS file
  FROM upgrade_setting AS s CROSS JOIN upgrade AS u
  LEFT JOIN node AS n ON n.node = s.node
  WHERE s.file IS NULL
  GROUP BY u.name
message: "{target} does not know settings that {nodes:plural(node has|nodes have)} now: {names}"
impact: "if they are in a config file, the new server refuses to start with it"
explain: |
  A running server reports its settings, not whether they come from its config file or are its defaults. The files of these nodes could not be
  read. With --ssh they can be.
explains: []
evidence:
  - { source: "{node} CONFIG GET", text: "{names}" }
falsepositives:
  - "The settings have their defaults and are not in any file."
references:
  - "src/config.c"
fix:
  - advice: |
      Look for them on each machine, and delete the lines:
        grep -nE '^({pattern}) ' {file}
tests:
  - name: no file could be read
    given:
      upgrade: [{ flavour: valkey, version_num: 90199, name: Valkey 9.1, rdb_version: 80 }]
      upgrade_setting: [{ node: "h:1", name: a }, { node: "h:1", name: b }, { node: "h:2", name: a }]
      node: [{ node: "h:1", config_file: /c/1.conf }, { node: "h:9", config_file: /c/0.conf }]
    expect: [{ nodes: 2, pattern: "a|b", file: /c/1.conf }]
  - name: the file is known
    given:
      upgrade: [{ flavour: valkey, version_num: 90199, name: Valkey 9.1, rdb_version: 80 }]
      upgrade_setting: [{ node: "h:1", name: a, file: /c/redis.conf, line: 7 }]
    expect: []
  - name: a node without a config file
    given:
      upgrade: [{ flavour: valkey, version_num: 90199, name: Valkey 9.1, rdb_version: 80 }]
      upgrade_setting: [{ node: "h:1", name: a }]
      node: [{ node: "h:1", config_file: "" }, { node: "h:0", config_file: /c/0.conf }]
    expect: [{ file: redis.conf }]
