title: A master would lose keys at its next restart
severity: warning
basis: observation
data_loss: true
harm: later
key: [node, why]
subjects: [node]
topics: ["{topic}"]
sql: |
  SELECT o.node AS node, o.peer AS peer, o.question AS question, o.obstacle AS outlook, o.setting AS setting,
    o.value AS value, COALESCE(o.setting, o.obstacle) AS topic, IIF(o.mitigated, 'notice', NULL) AS severity,
    CASE WHEN o.obstacle <> 'data_not_loaded' THEN o.obstacle
      WHEN o.setting = 'appendonly' THEN IIF(o.value = 'yes', 'aof_on', 'aof_off')
      ELSE COALESCE(o.detail, 'other_file') END AS why
  FROM outlook AS o
  WHERE o.question = 'restart' AND o.obstacle IN ('no_persistence', 'data_not_loaded', 'shared_file', 'evicts_keys')
    -- Two other rules report these, also for replicas and for stopped servers.
    AND COALESCE(o.detail, '') NOT IN ('transactions', 'preload')
message: "A restart of {node:node} would lose keys: {why}"
impact: "Replicas copy the dataset of their master, so they lose the same keys unless a failover comes first."
words:
  why:
    no_persistence: the server has no AOF, and does not persist its data when it stops
    aof_on: appendonly is on only in the config file, so the server would load an AOF that it has not been writing
    aof_off: appendonly is off in the config file, so the server would load an RDB file that it does not save
    other_file: '{setting} is "{value}" in the config file, so the server would not find its present data'
    missing: the AOF does not exist, because it was deleted or its first rewrite has not finished
    shared_file: "{peer:node} writes to the same data file, {value}"
    evicts_keys: maxmemory is {value} bytes in the config file, which the data exceeds, so that keys are evicted
explain: |
  A server loads one file when it starts: the AOF if its config file has appendonly yes, and otherwise the RDB file. If
  that file is missing, the server starts empty without an error. To turn the AOF on safely, use CONFIG SET first, wait
  for the rewrite, and only then change the config file.
  rcdoctor assumes a clean shutdown. A crash also loses the writes since the last save or fsync.
falsepositives:
  - "The keys can be rebuilt from another source."
  - "The master is always failed over before it is stopped, and is never restarted automatically."
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/"]
fix:
  - advice:
      - text: Do not restart the server yet. Turn the AOF on at run time, and wait until it has been written.
        if: why = no_persistence aof_on
        set: appendonly yes
      - text: Do not restart the server yet. If the running value is correct, put that value into the config file.
        if: why = aof_off other_file evicts_keys
        run: CONFIG GET {setting}
      - text: Do not restart the server yet. Write a new AOF, unless a rewrite is running already.
        if: why = missing
        run: BGREWRITEAOF
      - text: Do not restart the server yet. Each server needs data files of its own.
        if: why = shared_file
