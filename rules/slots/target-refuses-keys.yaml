title: The target of a slot migration refuses the keys
severity: error
applies: ">=3.0"
key: [node]
subjects: { node: node, source: node }
for: cluster
sql: |
  SELECT o.node AS node, o.peer AS source, MIN(o.slot) AS slot, c.failed AS failed, t.version AS version, s.version AS source_version
  FROM open_slot AS o
  JOIN command_stat AS c ON c.node = o.node AND c.command = 'restore-asking' AND c.failed > 0
  JOIN node AS t ON t.node = o.node
  JOIN node AS s ON s.node = o.peer AND s.rdb_version > t.rdb_version
  GROUP BY o.node
message: "{node:node} ({version}) can't read the keys of {source:node} ({source_version}): their RDB format is too new for it"
impact: "slot {slot} stays open, and every attempt to move it fails"
explain: |
  MIGRATE sends each key in the RDB format of the source. A server refuses a format that is newer than its own with "DUMP
  payload version or checksum are wrong". Slots can move to newer servers, but not back.
explains: [slots/slot-migration-interrupted, slots/slot-move-unfinished, clients/ask-tryagain-storm]
evidence:
  - { source: "{node:node} INFO commandstats", text: "restore-asking: failed_calls={failed}" }
falsepositives:
  - "Different versions with the same RDB format."
references:
  - "https://redis.io/docs/latest/commands/restore/"
fix:
  - advice: |
      Upgrade {node} to {source_version}, then finish the migration with rcdoctor fix.
tests:
  - name: an older target
    given:
      open_slot: [{ node: "h:2", peer: "h:1", slot: 0 }]
      command_stat: [{ node: "h:2", command: restore-asking, failed: 3 }]
      node: [{ node: "h:1", rdb_version: 12 }, { node: "h:2", rdb_version: 10 }]
    expect: [{ node: "h:2" }]
  - name: the same format
    given:
      open_slot: [{ node: "h:2", peer: "h:1", slot: 0 }]
      command_stat: [{ node: "h:2", command: restore-asking, failed: 3 }]
      node: [{ node: "h:1", rdb_version: 12 }, { node: "h:2", rdb_version: 12 }]
    expect: []
