title: The quorum exceeds the number of Sentinels
severity: error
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
