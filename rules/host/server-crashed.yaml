title: A server crashed
severity: error
applies: ">=3.0"
key: [node]
subjects: [node]
optional: [log_event]
tables:
  # Crash reports with a known cause; December 2026.
  known:
    columns: [pattern, "case"]
    rows:
      - ["*slot_stats*network_bytes_out*", slot_stats]
      - ["*ACLLoadFromFile*", acl_load]
      - ["*unable to write command to disk*", replica_disk]
      - ["*OUT OF MEMORY*", out_of_memory]
      - ["*isPausedActions(PAUSE_ACTION_REPLICA)*", module_write]
sql: |
  SELECT n.node AS node, n.state AS state, c.file AS file, c.count AS times, k."case" AS "case",
    COALESCE(a.age_seconds, c.age_seconds) AS age_seconds, COALESCE(a.text, g.text, c.text) AS text
  FROM node AS n
  JOIN log_event AS c ON c.node = n.node AND c.kind = 'crash'
  LEFT JOIN log_event AS a ON a.node = n.node AND a.kind IN ('assertion', 'crash-site', 'out-of-memory')
    -- It must belong to the last crash.
    AND a.age_seconds <= c.age_seconds IS NOT 0
  LEFT JOIN log_event AS g ON g.node = n.node AND g.kind = 'signal'
  LEFT JOIN known AS k ON a.text GLOB k.pattern
  WHERE n.state = 'answered' AND c.age_seconds < 86400 OR n.state IN ('answered', 'refused') AND c.since_start = 1
  GROUP BY n.node
message: "{node:node} {state}, {times:plural(time)}, the last time {age_seconds:duration} ago: {text}"
impact: >-
  each time its clients lose their connections, and what was not saved or replicated is gone; it will happen again
words:
  state: { answered: crashed, refused: crashed and is down }
explain: |
  A supervisor restarts a server within seconds, and all that is left is a crash report in its log: the check that
  failed ("==> file:line … is not true") or the signal, and the command that ran.
breaks: [process]
evidence:
  - { source: "{file}", text: "{text}" }
  - { node: node, info: uptime_in_seconds }
falsepositives:
  - "Somebody has upgraded it since."
references:
  - "valkey-io/valkey#1832"
  - "valkey-io/valkey#1912"
  - "valkey-io/valkey#1921"
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/debugging/"
fix:
  - advice: |
      Search the project's issues for the message, upgrade to the newest release of this version, and report it if it is
      new:
        grep -n -A 60 "BUG REPORT START" {file}
cases:
  slot_stats:
    fix:
      - advice: |
          This is a known bug in the slot statistics of a promoted replica.
          Set cluster-slot-stats-enabled no, or upgrade Valkey 8.0.
  acl_load:
    fix: [{ advice: "ACL LOAD crashes replicas of Valkey 8.0 before 8.0.3: upgrade." }]
  replica_disk:
    fix:
      - advice: |
          A replica that can't save exits on purpose. Fix its disk or data folder; the lines before the report name the
          error:
            grep -n -B 10 "BUG REPORT START" {file}
  out_of_memory:
    fix:
      - advice: |
          The system refused it memory. Check {#machine}LimitAS and LimitDATA in its unit (ulimit -v,
          -d){/machine}{#container}the limits of its container{/container} and vm.overcommit_memory, and set maxmemory
          below the limit.
  module_write:
    fix: [{ advice: "A module writes while a failover pauses clients: ask its authors." }]
  reported:
    title: A server crashed
    sql: |
      SELECT r.node AS node, r.count AS count, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'crash'
    message: "{node:node} crashed {count:plural(time)}: {text}"
    impact: "its clients lost their connections, and it lost the writes that were not saved or replicated"
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice: |
          Keep the whole bug report from its log. If it ran out of memory, set maxmemory below what the machine or
          container has. Otherwise upgrade to the newest patch release, and report the crash if it happens again.
tests:
  - name: an assertion that is known
    given:
      node: [{ node: "h:1", state: answered }]
      log_event:
        - { node: "h:1", file: /l, kind: crash, count: 2, age_seconds: 60, text: "BUG REPORT" }
        - { node: "h:1", file: /l, kind: assertion, count: 2, age_seconds: 60,
            text: "==> cluster_slot_stats.c:1 'server.cluster->slot_stats[c->slot].network_bytes_out >= x' is not true"
              }
        - { node: "h:1", file: /l, kind: signal, count: 2, age_seconds: 60, text: "crashed by signal: 11" }
    expect: [{ node: "h:1", times: 2, case: slot_stats }]
  - name: another node's assertion is not quoted
    given:
      node: [{ node: "h:1", state: answered }]
      log_event:
        - { node: "h:1", file: /l, kind: crash, count: 1, age_seconds: 60, text: "BUG REPORT" }
        - { node: "h:2", file: /m, kind: assertion, count: 1, age_seconds: 60, text: "==> a.c:1 'x' is not true" }
        - { node: "h:2", file: /m, kind: signal, count: 1, age_seconds: 60, text: "crashed by signal: 11" }
    expect: [{ node: "h:1", text: "BUG REPORT" }]
  - name: it is down after a crash in a known place
    given:
      node: [{ node: "h:1", state: refused }]
      log_event:
        - { node: "h:1", file: /log, kind: crash, count: 1, age_seconds: 9, since_start: 1 }
        - { node: "h:1", file: /log, kind: crash-site, text: fatal signal in ACLLoadFromFile, age_seconds: 9 }
    expect: [{ state: refused, case: acl_load }]
  - name: an old crash, and a node that was started after its crash and is down for another reason
    given:
      node: [{ node: "h:1", state: answered }, { node: "h:2", state: refused }]
      log_event:
        - { node: "h:1", kind: crash, count: 1, age_seconds: 600000, since_start: 0 }
        - { node: "h:2", kind: crash, count: 1, age_seconds: 60, since_start: 0 }
    expect: []
  - name: stated in pasted text or a log (crash)
    given:
      reported_fault:
        - { node: "h:1", kind: crash, text: x }
        - { node: "h:9", kind: other, text: x }
    expect: [{ case: reported, node: "h:1" }]
