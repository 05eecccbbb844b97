title: Too few Sentinels can vote for a failover
severity: error
basis: observation
obstacles: [no_votes]
key: [name]
subjects: { master: shard }
confirm: 2s
sql: |
  WITH judged AS (
    SELECT m.*, v.votes AS usable, v.votes_needed AS needed, v.can_lead, v.down_peers, v.former_peers, v.refusing_peers
    FROM sentinel_master AS m JOIN sentinel_vote AS v ON v.node = m.node AND v.name = m.name
  ),
  successor AS (
    SELECT r.master AS master, r.node AS node, MAX(COALESCE(p.applied_offset, 0)) AS offset
    FROM member AS r
    LEFT JOIN replication AS p ON p.node = r.node
    WHERE r.answered = 1
    GROUP BY r.master
  )
  SELECT m.name AS name, m.master AS master, MIN(m.node) AS node, MAX(m.quorum_word) AS answer,
    MAX(m.sentinels) AS sentinels, MIN(m.usable) AS usable, MAX(m.needed) AS needed,
    CASE WHEN MAX(m.former_peers) IS NOT NULL THEN 'left'
      WHEN MIN(m.usable) * 2 > MAX(m.sentinels) AND MAX(m.down_peers) IS NOT NULL THEN 'quorum'
      WHEN MIN(m.sentinels) >= 3 AND MAX(m.quorum) > MAX(m.sentinels) AND COUNT(*) <= MIN(m.sentinels) THEN 'quorum'
      WHEN MAX(m.down_peers) IS NULL THEN 'unaware' WHEN MAX(m.sentinels) = 2 THEN 'two' ELSE 'down' END AS why,
    COALESCE(MAX(m.down_peers), 'none') AS missing, MAX(m.former_peers) AS former, MAX(m.quorum) AS quorum,
    MAX(m.sentinels) / 2 + 1 AS majority,
    CASE WHEN MAX(m.down) THEN 'master_down' WHEN MAX(m.down_peers) IS NULL AND MAX(m.former_peers) IS NULL
      AND MIN(m.sentinels) >= 3 AND MAX(m.quorum) > MAX(m.sentinels) THEN 'quorum_too_high' END AS "case",
    -- Suggest SENTINEL RESET and MONITOR only while the master is up, because Sentinels discover replicas through it.
    CASE WHEN MAX(m.down) = 0 THEN MIN(m.node) END AS reset_on,
    CASE WHEN MAX(m.down) THEN h.node END AS replica,
    REPLACE(GROUP_CONCAT(DISTINCT m.node), ',', ' ') AS nodes
  FROM judged AS m
  LEFT JOIN successor AS h ON h.master = m.master
  -- One Sentinel that reaches enough others can lead the failover.
  -- sentinel/peer-refused explains the Sentinels that refuse to vote.
  WHERE m.can_lead = 0 AND m.refusing_peers IS NULL
    AND m.name NOT IN (SELECT o.name FROM judged AS o WHERE o.can_lead = 1)
  GROUP BY m.name, m.master
message: >-
  A failover of the master "{name}" needs {needed:plural(vote)}, but only {usable:plural(Sentinel)} can vote. {why}
impact: "If the master fails, the outage continues until a replica is promoted manually."
words:
  why:
    quorum: The quorum is set higher than a majority
    two: With only two Sentinels, both must be up
    down: The other Sentinels are down or unreachable
    unaware: Too few Sentinels are running, or have discovered each other
    left: Other Sentinels are running, but no longer monitor this master
  missing:
    none: none of the known Sentinels
explain: |
  A failover has two requirements. A quorum of Sentinels must agree that the master is down, and more than half of all
  known Sentinels must elect one Sentinel to perform the failover. Sentinels that are permanently lost still count until
  SENTINEL RESET removes them.
  To check manually: run SENTINEL CKQUORUM NAME on each Sentinel.
symptom_of: [sentinel_quorum]
breaks: [sentinel_failover]
explains: [sentinel/sentinel-down]
evidence:
  - { source: "{node:node} SENTINEL CKQUORUM {name}", text: "{answer}" }
  - { source: "{node:node} SENTINEL SENTINELS {name}", text: "s_down: {missing}" }
falsepositives:
  - "A Sentinel has just started and has not yet discovered the others. rcdoctor checks twice to rule this out."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/"
fix:
  - advice:
      - text: Lower the quorum to a majority. If the master is down, this starts a failover.
        if: why = quorum
        on: nodes
        run: SENTINEL SET {name} quorum {majority}
      - text: Add the master to these Sentinels again, with the same options as on the others.
        if: [why = left, reset_on]
        on: former
        run: SENTINEL MONITOR {name} {master.host} {master.port} {quorum}
      - text: Start the missing Sentinels. If they are already running, restore the network connection to them.
        if: not missing = none
        on: missing
        server: start
      - text: Run at least three Sentinels, and check that they use the same master name and can authenticate to the
          master.
        if: why = unaware
      - text: >-
          If the master is permanently lost, preview how rcdoctor would replace it without a vote of the Sentinels.
          Writes that were not yet replicated will be lost.
        if: [replica, not why = quorum]
        rcdoctor: fix {node} --gone {master}
      - text: >-
          Reset the remaining Sentinels only if the master is up and the missing Sentinels are permanently lost. Wait
          30 seconds between resets.
        if: [reset_on, not missing = none]
        on: nodes
        run: SENTINEL RESET {name}
        optional: true
cases:
  quorum_too_high:
    title: The quorum exceeds the number of Sentinels
  master_down:
    impact: "The master is down, and no replica is being promoted."
  reported:
    basis: observation
    key: [node]
    subjects: [node]
    sql: |
      SELECT r.node AS node, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'no-quorum'
    message: "The Sentinel {node:node} cannot reach enough other Sentinels for a failover (NOQUORUM)"
    impact: "If the master fails, no replica will be promoted."
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: >-
              List the Sentinels, and start those that are flagged s_down. Replace MASTER_NAME with the name under which
              they monitor the master.
            run: SENTINEL SENTINELS {MASTER_NAME}
  no_majority:
    basis: observation
    key: [node]
    subjects: { node: node, master: shard }
    sql: |
      SELECT r.node AS node, r.peer AS master, r.count AS votes, r.count * 2 AS known, r.source AS source,
        r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'no-majority'
    message: The Sentinel {node:node} got only {votes:plural(vote)} to start a failover, which is not a majority
    cause: "it lists at least {known} Sentinels, and those that did not vote are down or not responding"
    impact: "The master is down, and no replica is being promoted."
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: >-
              List the Sentinels, and start those that are flagged s_down. Replace MASTER_NAME with the name under which
              they monitor the master.
            run: SENTINEL SENTINELS {MASTER_NAME}
          - text: >-
              If those Sentinels are permanently lost and the master is still down, force a failover. Once a master is
              up, reset each remaining Sentinel so that it forgets the lost ones. Wait 30 seconds between resets.
            run: SENTINEL FAILOVER {MASTER_NAME}
  in_files:
    title: The quorum exceeds the number of Sentinels
    severity: error
    basis: observation
    sql: |
      SELECT m.name AS name, m.master AS master, MAX(m.quorum) AS quorum, m.sentinels AS sentinels, m.node AS node,
        m.source AS place, IIF(m.all_known AND m.sentinels > 1, NULL, 'no_other_sentinels') AS assumption
      FROM sentinel_monitor AS m
      -- One config file alone does not show how many Sentinels exist, because more may run on other hosts.
      WHERE m.quorum > m.sentinels AND (m.sentinels > 1 OR m.all_known)
      GROUP BY m.deployment, m.name
    message: >-
      The master "{name}" has a quorum of {quorum}, but is monitored by only {sentinels:plural(Sentinel)} (see {place})
    impact: "If {master:node} fails, no replica will be promoted."
    evidence: [{ source: "{place}", text: "quorum {quorum}" }]
    fix:
      - advice:
          - text: Add Sentinels, or lower the quorum in the config file of every Sentinel. The quorum is the last number
              of the line at {place}.
