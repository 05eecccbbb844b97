title: A replica's syncs never complete
severity: critical
applies: ">=3.0"
key: [replica]
subjects: { replica: from, master: to }
confirm: 2s
sql: |
  WITH reason(kind, side, rank, why, remedy) AS (
    VALUES
      ('rdb-version-too-old', 'master', 1, 'it has data (expiring hash fields, for example) that does not fit the format that this replica asks for',
        'Upgrade Valkey 9.1.0, whose replicas ask for an old format with dual-channel replication, or set dual-channel-replication-enabled no on the replica. An older replica needs the version of its master.'),
      ('disk-full', 'replica', 2, 'the replica''s disk is full', 'Free space on the replica''s disk.'),
      ('disk-full', 'master', 2, 'the master''s disk is full', 'Free space on the master''s disk, or set repl-diskless-sync yes.'),
      ('fork-failed', 'master', 3, 'the master cannot fork', 'Set vm.overcommit_memory to 1 on the master''s machine, or add memory.'),
      ('replica-buffer-overflow', 'master', 4, 'writes during the sync overflow the replica output buffer',
        'Raise client-output-buffer-limit for replicas on the master, or write less during one sync.'),
      ('sync-timeout', 'master', 5, 'it takes longer than repl-timeout allows', 'Raise repl-timeout on both, and look for a slow disk or network.'),
      ('sync-timeout', 'replica', 5, 'it takes longer than repl-timeout allows', 'Raise repl-timeout on both, and look for a slow disk or network.')
  )
  SELECT l.node AS replica, l.master AS master, e.node AS teller, e.file AS file, e.text AS text, e.recent_count AS times,
    r.why AS why, r.remedy AS remedy, MIN(r.rank) AS rank
  FROM replica_link AS l
  JOIN reason AS r
  JOIN log_event AS e ON e.node = CASE r.side WHEN 'master' THEN l.master ELSE l.node END AND e.kind = r.kind
    AND e.recent_count >= 2 AND e.age_seconds < 300
  WHERE l.status = 'down'
  GROUP BY l.node
message: "{replica:node} never finishes its sync with {master:node}: {why}"
impact: "the shard has no usable copy, and each round costs the master a fork and the network the whole data set"
explain: |
  A full sync starts over whenever it is interrupted. The reason is in the log of the master or of the replica.
explains:
  - replication/replication-link-down
  - replication/full-sync-loop
  - topology/orphaned-master
  - topology/no-replica-can-take-over
evidence:
  - { source: "{file}", text: "{text}" }
  - { node: replica, info: master_link_status }
falsepositives:
  - "The reason is gone, and the current sync will complete."
references:
  - "valkey-io/valkey#4103"
  - "valkey-io/valkey#3044"
  - "redis/redis#11534"
fix:
  - advice: |
      {remedy}
tests:
  - name: hash fields that expire, and dual-channel replication
    given:
      replica_link: [{ node: "h:4", master: "h:1", status: down }]
      log_event:
        - { node: "h:1", file: /l, kind: rdb-version-too-old, recent_count: 7, age_seconds: 2, text: x }
        - { node: "h:4", file: /m, kind: sync-timeout, recent_count: 2, age_seconds: 2, text: y }
    expect: [{ replica: "h:4", teller: "h:1", rank: 1 }]
  - name: the buffer of the master
    given:
      replica_link: [{ node: "h:4", master: "h:1", status: down }]
      log_event: [{ node: "h:1", file: /l, kind: replica-buffer-overflow, recent_count: 3, age_seconds: 9, text: x }]
    expect: [{ replica: "h:4", rank: 4 }]
  - name: the link is up, it happened once, long ago, or elsewhere
    given:
      replica_link: [{ node: "h:4", master: "h:1", status: up }, { node: "h:5", master: "h:2", status: down }]
      log_event:
        - { node: "h:1", file: /l, kind: replica-buffer-overflow, recent_count: 9, age_seconds: 9, text: x }
        - { node: "h:2", file: /l, kind: fork-failed, recent_count: 1, age_seconds: 9, text: x }
        - { node: "h:2", file: /l, kind: sync-timeout, recent_count: 9, age_seconds: 900, text: x }
        - { node: "h:5", file: /l, kind: fork-failed, recent_count: 9, age_seconds: 9, text: x }
    expect: []
