title: Passwords differ between the config files of the nodes
severity: error
basis: observation
key: [node]
subjects: { node: node, target: about }
sql: |
  WITH stopped AS MATERIALIZED (
    SELECT f.node AS node, f.file AS file, f.deployment AS part
    FROM config_file AS f
    WHERE f.cluster_enabled = 1 AND f.complete = 1
      AND NOT EXISTS (SELECT 1 FROM runs_from AS r WHERE r.origin = f.file)
  ),
  refusal AS MATERIALIZED (
    SELECT a.origin AS origin, a.target AS target
    FROM authentication AS a JOIN stopped AS o ON o.node = a.origin JOIN stopped AS t ON t.node = a.target
    WHERE a.purpose = 'replication' AND a.variant = 'saved' AND a.result = 'wrong_password' AND a.user = 'default'
      AND a.origin <> a.target
  ),
  mismatch AS (
    SELECT r.origin AS node, 'masterauth' AS name, COUNT(*) AS targets, MIN(r.target) AS target
    FROM refusal AS r GROUP BY r.origin
    UNION ALL SELECT r.target, 'requirepass', COUNT(*), MIN(r.origin) FROM refusal AS r GROUP BY r.target
  )
  SELECT s.node AS node, s.file AS file, MAX(m.targets) AS targets, m.name AS name, m.target AS target,
    COALESCE(p.file || ':' || p.line, s.file) AS place
  FROM mismatch AS m
  JOIN stopped AS s ON s.node = m.node
  LEFT JOIN secret AS p ON p.origin = s.file AND p.name = m.name
  -- A password that conflicts with most of the other nodes is probably the wrong one.
  -- rcdoctor stops counting at 16 conflicts, so 16 counts as a majority even in a large cluster.
  WHERE m.targets * 2 > MIN(30, (SELECT COUNT(*) - 1 FROM stopped AS o WHERE o.part IS s.part))
  GROUP BY s.file
message: The {name} of {node:node} does not match the password configured for {targets:plural(other node)} (see {place})
impact: >-
  Nodes that start with these config files can't replicate from each other. Replicas stay empty or stale, and failover
  does not work.
explain: |
  masterauth is the password that a node sends to its master, and requirepass is the password that the master requires.
  In a cluster any node may become the replica of another, so all files need the same two lines. The cluster bus uses no
  password: CLUSTER NODES and cluster_state look healthy, and only the log repeats "Unable to AUTH to MASTER". The
  passwords themselves are compared and never stored. A "user default" line or an aclfile overrides requirepass, which
  CONFIG REWRITE saves even if ACL SETUSER has removed that password (Redis 7.2.11 and 8.8.0, Valkey 9.1.0).
symptom_of: [saved_passwords]
explains: [config/masterauth-missing-in-file]
evidence: [{ source: "{place}", text: "{name} <set>, different from the other nodes" }]
falsepositives: ["Files of two clusters in one directory."]
references: ["redis/redis#4667", "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"]
fix:
  - advice:
      - text: Replace SHARED_PASSWORD with the password of the other nodes, and use it for both requirepass and
          masterauth.
        config: masterauth {SHARED_PASSWORD}
      - config: requirepass {SHARED_PASSWORD}
      - text: The Sentinels need the same password, or they will consider the servers down.
        if: [in files, node.sentinels]
        on: node.sentinels
        config: sentinel auth-pass {node.group} {SHARED_PASSWORD}
