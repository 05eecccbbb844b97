title: Every write waits for the disk
severity: notice
fix_kind: choice
applies: ">=3.0"
key: [node]
subjects: [node]
sql: |
  SELECT c.node AS node
  FROM config AS c
  JOIN persistence AS p ON p.node = c.node AND p.aof_enabled = 1
  WHERE c.origin = 'live' AND c.name = 'appendfsync' AND c.value = 'always'
message: "{node:node} runs with appendfsync always: it calls fsync before it answers a write"
impact: "writes are as slow as the disk, one slow fsync blocks the whole node, and a full disk kills the process"
explain: |
  appendfsync says when appended writes must have reached the disk: always before the answer, everysec by a thread once
  a second, no when the system likes. always loses nothing when a host fails, but each turn of the event loop waits for
  an fsync in the one thread that serves everybody, and if the append fails the server exits. In a cluster the other
  copy of a write is on a replica; everysec and WAIT for the few writes that matter is usually the better trade-off.
breaks: [speed]
evidence:
  - { node: node, config: appendfsync }
  - { node: node, info: aof_delayed_fsync }
falsepositives:
  - "Chosen deliberately, on a disk with a battery-backed cache."
  - "The AOF is off: then the setting has no effect."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/"
fix:
  - title: call fsync once a second instead
    risk: disruptive
    on: node
    run: [CONFIG, SET, appendfsync, everysec]
    undo: [CONFIG, SET, appendfsync, always]
    check: { gone_within: 10s }
    loses: "writes of the last second or two if the host fails"
  - { title: persist the change, risk: disruptive, on: node, run: [CONFIG, REWRITE] }
tests:
  - name: always
    given:
      config: [{ node: "h:9001", name: appendfsync, value: always, origin: live }]
      persistence: [{ node: "h:9001", aof_enabled: 1 }]
    expect: [{ node: "h:9001" }]
  - name: the AOF is off, or fsync is called once a second
    given:
      config:
        - { node: "h:9001", name: appendfsync, value: always, origin: live }
        - { node: "h:9002", name: appendfsync, value: everysec, origin: live }
      persistence: [{ node: "h:9001", aof_enabled: 0 }, { node: "h:9002", aof_enabled: 1 }]
    expect: []
