title: Too few Sentinels are reachable for a failover
severity: error
key: [name]
subjects: { master: shard }
confirm: 2s
optional: [authentication]
sql: |
  WITH lost AS (
    SELECT p.node AS node, p.name AS name, SUM(a.target IS NULL) AS down, COUNT(a.target) AS voting,
      GROUP_CONCAT(IIF(a.target IS NULL, p.peer, NULL), ', ') AS peers
    FROM sentinel_peer AS p
    -- A Sentinel whose ACL denies only PING is flagged s_down but still votes, so it counts toward the quorum.
    LEFT JOIN authentication AS a
      ON (a.origin, a.target, a.name, a.variant, a.missing) = (p.node, p.peer, p.name, 'running', '+ping')
    WHERE p.down = 1
    GROUP BY p.node, p.name
  ),
  successor AS (
    SELECT r.master AS master, r.node AS node, MAX(COALESCE(p.applied_offset, 0)) AS offset
    FROM member AS r
    LEFT JOIN replication AS p ON p.node = r.node
    WHERE r.answered = 1
    GROUP BY r.master
  )
  SELECT m.name AS name, m.master AS master, MIN(m.node) AS node, MAX(m.quorum_word) AS answer,
    MAX(m.sentinels) AS sentinels, MIN(m.sentinels - COALESCE(l.down, 0)) AS usable,
    MAX(MAX(m.quorum, m.sentinels / 2 + 1)) AS needed,
    CASE WHEN MIN(m.sentinels - COALESCE(l.down, 0)) * 2 > MAX(m.sentinels) AND MAX(l.down) > 0 THEN 'quorum'
      WHEN MIN(m.sentinels) >= 3 AND MAX(m.quorum) > MAX(m.sentinels) AND COUNT(*) <= MIN(m.sentinels) THEN 'quorum'
      WHEN MAX(m.sentinels) = 2 THEN 'two' WHEN MAX(l.down) > 0 THEN 'down' ELSE 'unaware' END AS why,
    COALESCE(MAX(l.peers), 'none') AS missing, MIN(m.sentinels - COALESCE(l.down, 0)) / 2 + 1 AS quorum,
    CASE WHEN MIN(m.sentinels - COALESCE(l.down, 0)) * 2 > MAX(m.sentinels) AND MAX(l.down) > 0
      THEN REPLACE(GROUP_CONCAT(DISTINCT m.node), ',', ' ') END AS willing,
    MAX(m.sentinels) / 2 + 1 AS majority, IIF(MAX(m.down), 'master_down', NULL) AS "case",
    -- Suggest SENTINEL RESET only while the master is up, because Sentinels rediscover replicas through the master.
    CASE WHEN MAX(m.down) = 0 THEN MIN(m.node) END AS reset_on,
    CASE WHEN MAX(m.down) AND h.node IS NOT NULL THEN MIN(m.node) END AS renew_on,
    CASE WHEN MAX(m.down) THEN h.node END AS replica, n.host AS host, n.port AS port,
    REPLACE(GROUP_CONCAT(DISTINCT m.node), ',', ' ') AS nodes
  FROM sentinel_master AS m
  LEFT JOIN lost AS l ON l.node = m.node AND l.name = m.name
  LEFT JOIN successor AS h ON h.master = m.master
  LEFT JOIN node AS n ON n.node = h.node
  WHERE m.has_quorum = 0
    AND (COALESCE(l.voting, 0) = 0 OR m.sentinels - l.down < MAX(m.quorum, m.sentinels / 2 + 1))
  GROUP BY m.name, m.master
message: >-
  A failover of the master "{name}" needs {needed:plural(vote)}, but only {usable:plural(Sentinel)} can vote. {why}
impact: "If the master fails, the outage continues until a replica is promoted manually."
words:
  why:
    quorum: The quorum is set higher than a majority
    two: With only two Sentinels, both must be up
    down: The other Sentinels are down or unreachable
    unaware: Too few Sentinels have discovered each other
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
      - text: Start the missing Sentinels. If they are already running, restore the network connection to them.
        if: not missing = none
        on: missing
        server: start
      - text: Run at least three Sentinels, and check that they use the same master name and can authenticate to the
          master.
        if: [missing = none, not why = quorum]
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
  master_down:
    impact: "The master is down, and no replica is being promoted."
  reported:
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
