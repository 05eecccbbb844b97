title: A Sentinel only monitors and takes no action
severity: error
applies: ">=3.0"
key: [node]
subjects: { node: node, master: shard }
sql: |
  SELECT s.node AS node, s.tilt_seconds AS seconds, MIN(m.name) AS name, MIN(m.master) AS master
  FROM sentinel AS s
  LEFT JOIN sentinel_master AS m ON m.node = s.node
  WHERE s.tilt = 1
  GROUP BY s.node
message: "{node:node} is in TILT mode: it does not trust its clock"
impact: >-
  it starts no failover and answers the others' queries with no; in a group of three the next failure may go without a
  failover
explain: |
  A Sentinel that measures more than two seconds, or a negative time, between two ticks of its timer suspects its clock
  or the machine, and stops acting for 30 seconds. Once is an accident; if it recurs, suspect a clock that jumps, a
  machine that is paused or overloaded, or a virtual machine that is migrated.
  By hand: sentinel_tilt in INFO sentinel; "+tilt" in its log.
breaks: [sentinel_quorum]
evidence:
  - { node: node, info: sentinel_tilt }
falsepositives:
  - "The machine was paused or its clock was set within the last 30 seconds."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/"
fix:
  - advice: |
      Check how often that happens, then the clock and load of its machine:
        grep -c +tilt LOGFILE
        chronyc tracking
cases:
  reported:
    subjects: [node]
    sql: |
      SELECT r.node AS node, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'tilt'
    message: "{node:node} is in TILT mode at the end of its log"
    impact: "it takes no part in failovers meanwhile"
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice: |
          Its clock jumped, or it was blocked for two seconds: by a lack of CPU, a slow disk, or host names that resolve
          slowly.
  timeline:
    severity: warning
    subjects: [node]
    sql: |
      SELECT s.node AS node, s.count AS count, s.first_at AS first_at, s.last_at AS last_at, s.file AS file
      FROM sequence AS s WHERE s.kind = 'tilt-loop'
    message: "{node:node} entered TILT mode {count:plural(time)} between {first_at:time} and {last_at:time}"
    evidence: [{ source: "{file}", text: "+tilt #tilt mode entered" }]
    fix:
      - advice: |
          It stalls for two seconds again and again, or its clock jumps. Check its CPU limit, its disk, how long host
          names take to resolve, and the clock of its machine.
tests:
  - name: it works
    given: { sentinel: [{ node: "s:1", tilt: 0 }] }
    expect: []
  - name: it is reported with its own group
    given:
      sentinel: [{ node: "s:1", tilt: 1, tilt_seconds: 7 }]
      sentinel_master: [{ node: "g:1", name: cache, master: "a:1" }, { node: "s:1", name: main, master: "h:1" }]
    expect: [{ node: "s:1", name: main, master: "h:1" }]
  - name: stated in pasted text or a log (tilt)
    given:
      reported_fault:
        - { node: "h:1", kind: tilt, text: x }
        - { node: "h:9", kind: other, text: x }
    expect: [{ case: reported, node: "h:1" }]
  - name: again and again in a log
    given: { sequence: [{ kind: tilt-loop, node: "s:1", count: 4 }, { kind: shared-id, node: "s:2" }] }
    expect: [{ case: timeline, node: "s:1" }]
