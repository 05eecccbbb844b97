title: A node calls fsync for every write
severity: notice
fix_kind: choice
key: [node]
subjects: [node]
sql: |
  SELECT c.node AS node
  FROM config AS c
  JOIN persistence AS p ON p.node = c.node AND p.aof_enabled = 1
  WHERE c.origin = 'live' AND c.name = 'appendfsync' AND c.value = 'always'
message: '{node:node} has appendfsync set to "always", so every write waits for an fsync'
impact: "Disk speed limits writes, and one slow fsync blocks the whole node. The server exits if the disk is full."
explain: |
  appendfsync controls when the AOF is flushed to disk: before each reply (always), once a second in a background thread
  (everysec), or when the operating system decides (no). With always, no writes are lost when a host fails, but the main
  thread waits for an fsync in each iteration of the event loop, and the server exits if an append fails. In a cluster,
  replicas also hold each write, so everysec with WAIT for critical writes is usually the better trade-off.
breaks: [speed]
evidence:
  - { node: node, config: appendfsync }
  - { node: node, info: aof_delayed_fsync }
falsepositives:
  - "The setting is intentional, and the disk has a battery-backed cache."
  - "The AOF is off. In that case, the setting has no effect."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/"
fix:
  - title: set appendfsync to everysec
    risk: disruptive
    on: node
    run: [CONFIG, SET, appendfsync, everysec]
    undo: [CONFIG, SET, appendfsync, always]
    check: { gone_within: 10s }
    loses: "if the host fails, the writes of the last second or two will be lost"
  - { title: persist the change, risk: disruptive, on: node, run: [CONFIG, REWRITE] }
