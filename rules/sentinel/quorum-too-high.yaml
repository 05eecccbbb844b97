title: The quorum exceeds the number of Sentinels
severity: error
applies: ">=3.0"
key: [name]
subjects: { master: shard }
sql: |
  SELECT m.name AS name, m.master AS master, MAX(m.quorum) AS quorum, MAX(m.sentinels) AS sentinels,
    MIN(m.node) AS node, MAX(m.sentinels) / 2 + 1 AS majority, REPLACE(GROUP_CONCAT(DISTINCT m.node), ',', ' ') AS nodes
  FROM sentinel_master AS m
  GROUP BY m.name, m.master
  HAVING MAX(m.quorum) > MAX(m.sentinels)
    -- Sentinels discover each other through the master.
    -- A Sentinel that cannot authenticate to the master therefore counts only itself, even if other Sentinels exist.
    AND NOT (MAX(m.sentinels) = 1 AND EXISTS (
      SELECT 1 FROM broken_connection AS c WHERE c.purpose = 'watch' AND c.layer = 'login' AND c.target = m.master
    ))
message: "The master \"{name}\" has a quorum of {quorum}, but is monitored by only {sentinels:plural(Sentinel)}"
impact: "If {master:node} fails, no replica will be promoted."
explain: |
  The quorum is the number of Sentinels that must agree that a master is down before a failover begins. It is set with
  SENTINEL MONITOR and does not adjust when Sentinels are removed or were never added.
  To check manually: run SENTINEL CKQUORUM NAME on any Sentinel.
symptom_of: [sentinel_discovery]
breaks: [sentinel_quorum]
evidence:
  - { source: "{node:node} SENTINEL MASTER {name}", text: "quorum {quorum}, num-other-sentinels + 1 = {sentinels}" }
falsepositives:
  - "Sentinels that were started a moment ago and have not discovered each other yet."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/"
fix:
  - advice:
      - text: Start any Sentinels that are missing. A reliable setup needs at least three.
      - text: If no Sentinel is missing, lower the quorum to a majority.
        if: not sentinels = 1
        on: nodes
        run: SENTINEL SET {name} quorum {majority}
cases:
  in_files:
    sql: |
      SELECT m.name AS name, m.master AS master, MAX(m.quorum) AS quorum, m.sentinels AS sentinels, m.node AS node,
        m.source AS place, IIF(m.all_known AND m.sentinels > 1, NULL, 'no_other_sentinels') AS assumption
      FROM sentinel_monitor AS m
      -- One config file alone does not show how many Sentinels exist, because more may run on other hosts.
      WHERE m.quorum > m.sentinels AND (m.sentinels > 1 OR m.all_known)
      GROUP BY m.deployment, m.name
    message: >-
      The master "{name}" has a quorum of {quorum}, but is monitored by only {sentinels:plural(Sentinel)} (see {place})
    evidence: [{ source: "{place}", text: "quorum {quorum}" }]
    fix:
      - advice:
          - text: Add Sentinels, or lower the quorum in the config file of every Sentinel. The quorum is the last number
              of the line at {place}.
tests:
  - name: as many as there are will do
    given: { sentinel_master: [{ node: "s:1", name: main, master: "h:1", quorum: 3, sentinels: 3 }] }
    expect: []
  - name: it hears of nobody, since the master refuses its password
    given:
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", quorum: 2, sentinels: 1 }]
      broken_connection: [{ origin: "s:1", target: "h:1", purpose: watch, layer: login, result: no_password }]
    expect: []
  - name: another Sentinel is refused
    given:
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", quorum: 4, sentinels: 3 }]
      broken_connection: [{ origin: "s:2", target: "h:1", purpose: watch, layer: login, result: no_password }]
    expect: [{ name: main, quorum: 4, sentinels: 3, majority: 2, nodes: "s:1" }]
  - name: files with a quorum of four, in a compose file and in a directory
    given:
      sentinel_monitor:
        - { node: "s:1", deployment: c, name: a, quorum: 4, sentinels: 3, all_known: 1 }
        - { node: "t:1", deployment: f, name: b, quorum: 4, sentinels: 3, all_known: 0 }
    expect: [{ case: in_files, name: a, assumption: null }, { case: in_files, name: b, assumption: no_other_sentinels }]
  - name: the file of one Sentinel, and files that reach their quorum
    given:
      sentinel_monitor: [{ name: a, quorum: 2, sentinels: 1 }, { name: b, quorum: 3, sentinels: 3 }]
    expect: []
  - name: one container that can't be scaled
    given: { sentinel_monitor: [{ name: a, quorum: 2, sentinels: 1, all_known: 1 }] }
    expect: [{ case: in_files, assumption: no_other_sentinels }]
