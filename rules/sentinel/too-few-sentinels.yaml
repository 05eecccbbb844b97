title: There are too few Sentinels to survive a failure
severity: warning
basis: observation
harm: later
key: [name]
subjects: { master: shard }
sql: |
  SELECT m.name AS name, m.master AS master, MAX(m.sentinels) AS sentinels, MIN(m.node) AS node
  FROM sentinel_master AS m
  GROUP BY m.name, m.master
  HAVING MAX(m.sentinels) < 3
message: >-
  The master "{name}" is monitored by only {sentinels:plural(Sentinel)}. At least three are needed to tolerate a failure
impact: "If one Sentinel fails, for example together with the master's host, no failover is possible."
explain: |
  The Sentinel that carries out a failover needs the votes of more than half of all Sentinels. With only two Sentinels,
  both must be available.
  To check manually: run SENTINEL CKQUORUM NAME.
symptom_of: [sentinel_quorum]
evidence:
  - { source: "{node:node} SENTINEL MASTER {name}", text: "num-other-sentinels + 1 = {sentinels}" }
falsepositives:
  - "A test system."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/"
fix:
  - advice:
      - text: >-
          Run three Sentinels on separate hosts, each monitoring {master:address} under the name "{name}" with a quorum
          of 2. An application host is a good place for a Sentinel.
cases:
  reported:
    basis: observation
    key: [node]
    subjects: [node]
    sql: |
      SELECT r.node AS node, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'lone-sentinel'
    message: "The Sentinel {node:node} has not discovered any other Sentinel"
    impact: >-
      With a quorum above 1, no failover is possible. With a quorum of 1, failovers depend on this single Sentinel.
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: Run at least three Sentinels. To discover each other, they need the same master name, the master's
              password in auth-pass, and different values of myid.
  in_files:
    basis: observation
    sql: |
      SELECT m.name AS name, m.master AS master, m.sentinels AS sentinels, MIN(m.node) AS node, m.source AS place,
        IIF(m.all_known, NULL, 'no_other_sentinels') AS assumption
      FROM sentinel_monitor AS m
      -- A Sentinel that has saved its ID has also saved every Sentinel that it knows.
      WHERE m.all_known = 1 AND m.sentinels < 3 OR m.my_id IS NOT NULL AND m.sentinels = 2
      GROUP BY m.deployment, m.name
    message: >-
      The master "{name}" is monitored by only {sentinels:plural(Sentinel)} (see {place}). At least three are needed to
      tolerate a failure
    evidence: [{ source: "{place}", text: "sentinel monitor {name}" }]
  unknown_master:
    basis: observation
    key: [deployment]
    subjects: [node]
    sql: |
      SELECT m.deployment AS deployment, m.sentinels AS sentinels, MIN(m.node) AS node, m.source AS place,
        'no_other_sentinels' AS assumption
      FROM sentinel_monitor AS m
      WHERE m.name = 'unnamed-master' AND m.sentinels < 3
      GROUP BY m.deployment
    message: >-
      The deployment at {place} starts only {sentinels:plural(Sentinel)}. At least three are needed to tolerate a
      failure
    evidence: [{ source: "{place}", text: "starts a Sentinel" }]
    fix:
      - advice:
          - text: Run three Sentinels on separate hosts, with a quorum of 2.
