title: A config file has a directive that no server knows
severity: error
applies: ">=3.0"
key: [node, origin, file, line]
subjects: [node]
sql: |
  SELECT p.node AS node, p.origin AS origin, p.file AS file, p.line AS line, p.text AS text, p.nearest AS nearest,
    CASE WHEN p.nearest IS NULL THEN '' ELSE ', probably ' || p.nearest END AS hint
  FROM config_problem AS p
  WHERE p.kind = 'unknown-directive'
message: "{file}:{line}: no server knows the directive {text}{hint}"
impact: "the server refuses to start with this file, so the node will be missing after its next restart"
explain: |
  A server reads its config file line by line, and stops at the first directive that it does not know: "*** FATAL CONFIG
  FILE ERROR *** Bad directive or wrong number of arguments". A running node is unaffected; the mistake
  waits for the next restart, which is often the one after a failure.
  The known names are those of Redis 3.0 to 8.2 and Valkey 7.2 to 9.1 as of December 2026, old spellings such as
  slave-priority included. What looks like a directive but resembles none of them may come from a newer server, and is not
  reported. Module directives have a dot in their names and are not checked. The name is shown only where it can
  hardly be a password that slipped onto a line of its own.
explains:
  - topology/failover-stuck
  - topology/orphaned-master
  - topology/no-replica-can-take-over
  - replication/replication-link-down
  - replication/replica-refuses-stale-reads
  - replication/min-replicas-blocks-writes
  - slots/slot-uncovered
  - clients/clusterdown-errors
  - topology/shard-down
  - topology/node-down
  - topology/replica-node-down
  - host/server-not-started
evidence:
  - { source: "{file}:{line}", text: "{text}" }
  - { source: "the nearest known directive", text: "{nearest}" }
falsepositives:
  - "A server newer than this list, or a fork with directives of its own."
  - "Text of another kind in the file, a merge conflict for example: the server does not start with that either."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/config/"
  - "src/config.c"
fix:
  - title: "correct the line, and start the server if it is down"
    risk: disruptive
    procedure: correct-file
  - advice: |
      Correct or delete the line. See it with:
        sed -n {line}p {file}
      The names that a running server knows: redis-cli CONFIG GET "*"
tests:
  - name: a misspelt directive
    given:
      config_problem:
        - { node: "h:9001", origin: /c/redis.conf, file: /c/redis.conf, line: 4, kind: unknown-directive, text: cluster-node-timeot, nearest: cluster-node-timeout }
    expect: [{ file: /c/redis.conf, line: 4, nearest: cluster-node-timeout, hint: ", probably cluster-node-timeout" }]
  - name: nothing near it
    given:
      config_problem:
        - { node: "h:9001", origin: /c/redis.conf, file: /c/redis.conf, line: 4, kind: unknown-directive, text: "a word of 8 characters that is not shown" }
    expect: [{ line: 4, hint: "" }]
  - name: an include that can't be read is not an unknown directive
    given:
      config_problem: [{ node: "h:9001", origin: /c/redis.conf, file: /c/redis.conf, line: 4, kind: unreadable, text: x }]
    expect: []
  - name: nothing is wrong
    given:
      config_file: [{ node: "h:9001", file: /c/redis.conf, cluster_enabled: 1, readable: 1, complete: 1 }]
    expect: []
