title: A config file has a line that the server rejects
severity: error
applies: ">=3.0"
key: [node, origin, file, line]
subjects: [node]
sql: |
  SELECT p.node AS node, p.origin AS origin, p.file AS file, p.line AS line, p.text AS text, MIN(p.kind) AS kind
  FROM config_problem AS p
  WHERE p.kind IN ('bad-value', 'unbalanced-quotes', 'include-cycle', 'conflict', 'missing-path')
    -- An include that is not there; the file itself has line 0.
    OR p.kind = 'unreadable' AND p.line > 0
  GROUP BY p.node, p.origin, p.file, p.line
message: "{file}:{line}: {text}"
impact: "the server refuses to start with this file"
explain: |
  A server reads its config file line by line, and exits at the first one that it rejects: a value of the wrong type or out of
  range, an unknown unit (maxmemory takes kb, mb and gb), an unclosed quote, a missing
  include. Afterwards it exits if lines conflict (replicaof in cluster mode) or a folder or file is missing. A running node is unaffected; the mistake waits for the next restart.
  What servers accept is known from their own answers, Redis 6.2 to 8.2 and Valkey 8.1 to 9.1; a value that one of them accepts is valid.
explains:
  - config/passwords-differ-in-files
  - config/masterauth-missing-in-file
  - config/critical-config-drift
  - config/node-timeout-drift
  - host/server-ends-at-start
  - topology/node-down
  - topology/replica-node-down
evidence:
  - { source: "{file}:{line}", text: "{text}" }
falsepositives:
  - "A copy of the file without what it includes."
  - "A server that is newer than these and accepts more."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/config/"
  - "src/config.c"
fix:
  - advice: |
      Correct the line. See it with:
        sed -n {line}p {file}
tests:
  - name: a unit that no server knows
    given:
      config_problem: [{ node: "h:1", origin: /c/redis.conf, file: /c/redis.conf, line: 4, kind: bad-value, text: "maxmemory takes a size" }]
    expect: [{ file: /c/redis.conf, line: 4 }]
  - name: an include that is not there, and a quote that is not closed
    given:
      config_problem:
        - { node: "h:1", origin: /c/redis.conf, file: /c/redis.conf, line: 1, kind: unreadable, text: x }
        - { node: "h:1", origin: /c/redis.conf, file: /c/redis.conf, line: 2, kind: unbalanced-quotes, text: y }
    expect: [{ line: 1 }, { line: 2 }]
  - name: a directive of a newer server, and a file that this user may not read
    given:
      config_problem:
        - { node: "h:1", origin: /c/redis.conf, file: /c/redis.conf, line: 1, kind: unlisted-directive, text: x }
        - { node: "h:1", origin: /c/redis.conf, file: /c/redis.conf, line: 0, kind: unreadable, text: x }
    expect: []
