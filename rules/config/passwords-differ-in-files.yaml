title: Passwords differ between the config files of the nodes
severity: error
applies: ">=3.0"
key: [node]
subjects: { node: node, target: about }
sql: |
  WITH stopped AS MATERIALIZED (
    SELECT f.node AS node, f.file AS file, f.deployment AS part
    FROM config_file AS f
    WHERE f.cluster_enabled = 1 AND f.complete = 1
      AND NOT EXISTS (SELECT 1 FROM runs_from AS r WHERE r.origin = f.file)
      -- Users of an aclfile, or one that replicas authenticate as, have passwords of their own.
      AND NOT EXISTS (
        SELECT 1 FROM config AS c
        WHERE c.name IN ('masteruser', 'aclfile') AND c.node = f.node AND c.origin = f.file AND c.value <> ''
      )
  ),
  password AS MATERIALIZED (
    SELECT s.node AS node, s.file AS file, p.name AS name, p.value_no AS number, o.value_no AS own,
      COALESCE(p.file || ':' || p.line, s.file) AS place,
      IIF(p.name = 'masterauth', 'requirepass', 'masterauth') AS counterpart, s.part AS part
    FROM stopped AS s
    JOIN secret AS p ON p.origin = s.file AND p.node = s.node AND p.name IN ('masterauth', 'requirepass')
      AND p.is_set = 1
    LEFT JOIN secret AS o ON o.origin = s.file AND o.node = s.node
      AND o.name = IIF(p.name = 'masterauth', 'requirepass', 'masterauth')
  ),
  tally AS MATERIALIZED (SELECT part, name, number, COUNT(*) AS files FROM password GROUP BY part, name, number),
  -- How many other files have the counterpart with another value.
  mismatch AS MATERIALIZED (
    SELECT p.*, (SELECT SUM(t.files) FROM tally AS t
      WHERE t.part IS p.part AND t.name = p.counterpart AND t.number <> p.number)
      - COALESCE(p.own <> p.number, 0) AS targets
    FROM password AS p
  )
  SELECT m.node AS node, m.file AS file, MAX(m.targets) AS targets, m.place AS place, m.name AS name,
    (SELECT MIN(o.node) FROM password AS o
      WHERE o.part IS m.part AND o.name = m.counterpart AND o.number <> m.number AND o.file <> m.file) AS target
  FROM mismatch AS m
  -- One wrong password does not fit all the others; theirs fit one another, and are right.
  WHERE m.targets * 2 > (SELECT COUNT(*) - 1 FROM stopped AS s WHERE s.part IS m.part)
  GROUP BY m.file
message: The {name} of {node:node} does not match the password configured for {targets:plural(other node)} (see {place})
impact: "The nodes can't replicate from each other with these files. Replicas stay empty or stale, and failover does not
  work."
explain: |
  masterauth is the password that a node sends to its master, and requirepass is the password that the master requires.
  In a cluster any node may become the replica of another, so all files need the same two lines. The cluster bus uses no
  password: CLUSTER NODES and cluster_state look healthy, and only the log repeats "Unable to AUTH to MASTER". The
  passwords themselves are compared and never stored.
symptom_of: [saved_passwords]
explains: [config/masterauth-missing-in-file]
evidence: [{ source: "{place}", text: "{name} <set>, different from the other nodes" }]
falsepositives: ["Files of two clusters in one directory."]
references: ["redis/redis#4667", "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"]
fix:
  - advice:
      - text: Set SHARED_PASSWORD to the password of the other nodes, and use it for both requirepass and masterauth.
        config: masterauth {SHARED_PASSWORD}
      - config: requirepass {SHARED_PASSWORD}
tests:
  - name: one of three has another masterauth
    given:
      config_file:
        - { node: "h:1", file: /1.conf, cluster_enabled: 1, complete: 1 }
        - { node: "h:2", file: /2.conf, cluster_enabled: 1, complete: 1 }
        - { node: "h:3", file: /3.conf, cluster_enabled: 1, complete: 1 }
      secret:
        - { node: "h:1", origin: /1.conf, name: masterauth, is_set: 1, value_no: 1 }
        - { node: "h:1", origin: /1.conf, name: requirepass, is_set: 1, value_no: 1 }
        - { node: "h:2", origin: /2.conf, name: masterauth, is_set: 1, value_no: 1 }
        - { node: "h:2", origin: /2.conf, name: requirepass, is_set: 1, value_no: 1 }
        - { node: "h:3", origin: /3.conf, file: /3.conf, line: 5, name: masterauth, is_set: 1, value_no: 2 }
        - { node: "h:3", origin: /3.conf, name: requirepass, is_set: 1, value_no: 1 }
    expect: [{ node: "h:3", targets: 2, place: "/3.conf:5" }]
  - name: one of three has another requirepass
    given:
      config_file:
        - { node: "h:1", file: /1.conf, cluster_enabled: 1, complete: 1 }
        - { node: "h:2", file: /2.conf, cluster_enabled: 1, complete: 1 }
        - { node: "h:3", file: /3.conf, cluster_enabled: 1, complete: 1 }
      secret:
        - { node: "h:1", origin: /1.conf, name: masterauth, is_set: 1, value_no: 1 }
        - { node: "h:2", origin: /2.conf, name: masterauth, is_set: 1, value_no: 1 }
        - { node: "h:3", origin: /3.conf, name: masterauth, is_set: 1, value_no: 1 }
        - { node: "h:3", origin: /3.conf, file: /3.conf, line: 6, name: requirepass, is_set: 1, value_no: 2 }
    expect: [{ node: "h:3", targets: 2, place: "/3.conf:6", name: requirepass }]
  - name: replicas authenticate as a user
    given:
      config_file:
        - { node: "h:1", file: /1.conf, cluster_enabled: 1, complete: 1 }
        - { node: "h:2", file: /2.conf, cluster_enabled: 1, complete: 1 }
      config:
        - { node: "h:1", name: masteruser, value: repl, origin: /1.conf }
        - { node: "h:2", name: masteruser, value: repl, origin: /2.conf }
      secret:
        - { node: "h:1", origin: /1.conf, name: masterauth, is_set: 1, value_no: 2 }
        - { node: "h:2", origin: /2.conf, name: requirepass, is_set: 1, value_no: 1 }
    expect: []
  - name: two deployments, one of which has a wrong password
    given:
      config_file:
        - { node: "a:1", file: /a1, cluster_enabled: 1, complete: 1, deployment: a }
        - { node: "a:2", file: /a2, cluster_enabled: 1, complete: 1, deployment: a }
        - { node: "b:1", file: /b1, cluster_enabled: 1, complete: 1, deployment: b }
        - { node: "b:2", file: /b2, cluster_enabled: 1, complete: 1, deployment: b }
      secret:
        - { node: "a:1", origin: /a1, name: masterauth, is_set: 1, value_no: 1 }
        - { node: "a:2", origin: /a2, name: requirepass, is_set: 1, value_no: 1 }
        - { node: "b:1", origin: /b1, name: masterauth, is_set: 1, value_no: 2 }
        - { node: "b:2", origin: /b2, name: requirepass, is_set: 1, value_no: 3 }
    expect: [{ node: "b:1", target: "b:2", targets: 1 }, { node: "b:2", target: "b:1", targets: 1 }]
