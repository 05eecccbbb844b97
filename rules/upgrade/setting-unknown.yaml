title: A config file has a setting that the new version does not know
severity: error
applies: ">=3.0"
key: [file, line]
subjects: [node]
sql: |
  SELECT s.node AS node, s.name AS name, s.file AS file, s.line AS line, u.name AS target
  FROM upgrade_setting AS s CROSS JOIN upgrade AS u
  WHERE s.file IS NOT NULL
  GROUP BY s.file, s.line
message: "{file}:{line}: {target} does not know the setting {name}"
impact: "the new server refuses to start with this file"
explain: |
  A server stops at the first setting that it does not know. Redis and Valkey went separate ways after 7.2, so files of newer versions do
  not work with the other one. What a newer version of the same server has dropped is mostly ignored silently.
explains: []
evidence:
  - { source: "{file}:{line}", text: "{name}" }
falsepositives:
  - "A release that is newer than rcdoctor's table of settings."
references:
  - "src/config.c"
fix:
  - advice: |
      Delete the line before you start the new server. The old one keeps running without it.
        sed -n {line}p {file}
tests:
  - name: a setting of Redis 8 on the way to Valkey
    given:
      upgrade: [{ flavour: valkey, version_num: 90199, name: Valkey 9.1, rdb_version: 80 }]
      upgrade_setting: [{ node: "h:1", name: replica-full-sync-buffer-limit, file: /c/redis.conf, line: 7 }]
    expect: [{ file: /c/redis.conf, line: 7, target: Valkey 9.1 }]
  - name: only the node says so
    given:
      upgrade: [{ flavour: valkey, version_num: 90199, name: Valkey 9.1, rdb_version: 80 }]
      upgrade_setting: [{ node: "h:1", name: replica-full-sync-buffer-limit }]
    expect: []
