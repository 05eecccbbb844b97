title: A config file sets only one of requirepass and masterauth
severity: warning
fix_kind: repair
harm: later
applies: ">=3.0"
key: [file]
subjects: [node]
sql: |
  WITH replica AS (
    SELECT r.origin AS origin, g.deployment AS deployment
    FROM config AS r LEFT JOIN config_file AS g ON g.file = r.origin
    WHERE r.name = 'replicaof' AND r.origin <> 'live'
  )
  SELECT f.node AS node, f.file AS file, has.name AS present, lacks.name AS absent,
    COALESCE(has.file || ':' || has.line, f.file) AS place,
    -- A master needs masterauth only if the replicas in the other files are its own.
    IIF(f.cluster_enabled = 1 OR f.file IN (SELECT origin FROM replica), NULL, 'same_cluster') AS assumption
  FROM config_file AS f
  JOIN secret AS has ON has.origin = f.file AND has.is_set = 1
  JOIN secret AS lacks ON lacks.origin = f.file AND lacks.is_set = 0
  -- CONFIG REWRITE writes the default user down as well, with the hash of requirepass.
  LEFT JOIN acl_user AS u ON u.origin = f.file AND u.user = 'default' AND u.passwords > 0 AND lacks.name = 'requirepass'
  WHERE (f.cluster_enabled = 1 OR EXISTS (SELECT 1 FROM replica AS r WHERE r.deployment IS f.deployment))
    AND (has.name = 'requirepass' AND lacks.name = 'masterauth'
      OR has.name = 'masterauth' AND lacks.name = 'requirepass')
    AND u.user IS NULL
    AND f.file NOT IN (
      SELECT c.origin FROM config AS c
      WHERE c.name IN ('masteruser', 'aclfile') AND c.value <> '' AND c.origin IS NOT NULL
    )
message: "{file} sets {present} but not {absent}"
impact: >-
  Replication stops silently when a replica's masterauth does not match its master's requirepass, and the replica's data
  becomes stale.
explain: |
  requirepass is the password that a node requires from every client. masterauth is the password that it sends when it
  connects to its master as a replica. In a cluster every node can have either role: a failover turns a replica into the
  master, and the old master comes back as its replica. So each file needs both settings, with the same password.
  With requirepass alone the node can't authenticate to any master that has the same password: its log repeats "NOAUTH
  Authentication required". With masterauth alone, the node accepts unauthenticated clients. When it becomes a master,
  its replicas send an unexpected password, receive an error and abort the sync.
  There is no warning at startup. CLUSTER NODES and cluster_state look healthy, as the bus uses no password.
symptom_of: [saved_passwords]
evidence: [{ source: "{place}", text: "{present} <set>" }, { source: "{file}", text: "no {absent}" }]
falsepositives:
  - >-
    Users come from an aclfile, the default user has its password in a user line, or the replica authenticates as a
    masteruser. In that case, nothing is reported.
  - "The file could not be read completely: the other password may be in the missing part."
references: ["redis/redis#4667", "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"]
fix:
  - title: "add the missing password to the config file of the stopped node"
    risk: safe
    procedure: complete-passwords
  - advice:
      - text: Set SHARED_PASSWORD to the value of {present}, and add {absent} to the config file.
        config: "{absent} {SHARED_PASSWORD}"
      - text: Set the password on the running server too.
        if: [node.pid, absent = masterauth]
        run: CONFIG SET masterauth {SHARED_PASSWORD}
      - text: Before requirepass takes effect, give the password to all clients, and set it as masterauth on all nodes.
        if: absent = requirepass
tests:
  - name: requirepass alone
    given:
      config_file: [{ node: "h:1", file: /c/1.conf, cluster_enabled: 1 }]
      secret:
        - { node: "h:1", origin: /c/1.conf, file: /c/1.conf, line: 7, name: requirepass, is_set: 1 }
        - { node: "h:1", origin: /c/1.conf, name: masterauth, is_set: 0 }
    expect: [{ file: /c/1.conf, present: requirepass, absent: masterauth, place: "/c/1.conf:7" }]
  - name: masterauth alone
    given:
      config_file: [{ node: "h:1", file: /c/1.conf, cluster_enabled: 1 }]
      secret:
        - { node: "h:1", origin: /c/1.conf, name: requirepass, is_set: 0 }
        - { node: "h:1", origin: /c/1.conf, file: /c/auth.conf, line: 1, name: masterauth, is_set: 1 }
    expect: [{ present: masterauth, absent: requirepass, place: "/c/auth.conf:1" }]
  - name: both are set
    given:
      config_file: [{ node: "h:1", file: /c/1.conf, cluster_enabled: 1 }]
      secret:
        - { node: "h:1", origin: /c/1.conf, name: requirepass, is_set: 1 }
        - { node: "h:1", origin: /c/1.conf, name: masterauth, is_set: 1 }
    expect: []
  - name: users come from an aclfile
    given:
      config_file: [{ node: "h:1", file: /c/1.conf, cluster_enabled: 1 }]
      config: [{ node: "h:1", name: aclfile, value: users.acl, origin: /c/1.conf }]
      secret:
        - { node: "h:1", origin: /c/1.conf, name: requirepass, is_set: 0 }
        - { node: "h:1", origin: /c/1.conf, name: masterauth, is_set: 1 }
    expect: []
  - name: the other password may be in an include that could not be read
    given:
      config_file: [{ node: "h:1", file: /c/1.conf, cluster_enabled: 1, complete: 0 }]
      secret: [{ node: "h:1", origin: /c/1.conf, name: requirepass, is_set: 1 }]
    expect: []
  - name: CONFIG REWRITE has written the default user to the file
    given:
      config_file: [{ node: "h:1", file: /c/1.conf, cluster_enabled: 1 }]
      acl_user: [{ node: "h:1", origin: /c/1.conf, user: default, passwords: 1 }]
      secret:
        - { node: "h:1", origin: /c/1.conf, name: requirepass, is_set: 1 }
        - { node: "h:1", origin: /c/1.conf, name: masterauth, is_set: 0 }
    expect: [{ present: requirepass, absent: masterauth }]
  - name: the default user of the file has a password of its own
    given:
      config_file: [{ node: "h:1", file: /c/1.conf, cluster_enabled: 1 }]
      secret:
        - { node: "h:1", origin: /c/1.conf, name: requirepass, is_set: 0 }
        - { node: "h:1", origin: /c/1.conf, name: masterauth, is_set: 1 }
        - { node: "h:1", origin: /c/1.conf, name: user, is_set: 1 }
      acl_user: [{ node: "h:1", origin: /c/1.conf, user: default, passwords: 1 }]
    expect: []
  - name: users without a password, users of a running node, an empty aclfile and other directives change nothing
    given:
      config_file: [{ node: "h:1", file: /c/1.conf, cluster_enabled: 1 }]
      config:
        - { node: "h:1", name: aclfile, value: "", origin: /c/1.conf }
        - { node: "h:1", name: dir, value: /data, origin: /c/1.conf }
        - { node: "h:1", name: aclfile, value: users.acl }
      secret:
        - { node: "h:1", origin: /c/1.conf, name: requirepass, is_set: 0 }
        - { node: "h:1", origin: /c/1.conf, name: masterauth, is_set: 1 }
        - { node: "h:1", origin: /c/1.conf, name: user, is_set: 0 }
        - { node: "h:1", name: user, is_set: 1 }
    expect: [{ file: /c/1.conf, present: masterauth, absent: requirepass }]
  - name: a standalone server, and a replica in another deployment
    given:
      config_file: [{ file: /1, deployment: one }, { file: /2, deployment: two }]
      config: [{ origin: /2, name: replicaof, value: h 9 }]
      secret: [{ origin: /1, name: requirepass, is_set: 1 }, { origin: /1, name: masterauth, is_set: 0 }]
    expect: []
