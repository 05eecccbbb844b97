title: A config file sets only one of requirepass and masterauth
severity: warning
basis: observation
fix_kind: repair
harm: later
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
    -- A standalone master needs masterauth only if it can fail over to a replica.
    -- The finding therefore assumes that the replicas in the other config files belong to this master.
    IIF(f.cluster_enabled = 1 OR f.file IN (SELECT origin FROM replica), NULL, 'same_cluster') AS assumption
  FROM config_file AS f
  JOIN secret AS has ON has.origin = f.file AND has.is_set = 1
  JOIN secret AS lacks ON lacks.origin = f.file AND lacks.is_set = 0
  JOIN authentication AS a ON a.origin = f.node AND a.relation = 'identical'
  WHERE (f.cluster_enabled = 1 OR EXISTS (SELECT 1 FROM replica AS r WHERE r.deployment IS f.deployment))
    AND (a.result, has.name, lacks.name) IN (
      VALUES ('no_password', 'requirepass', 'masterauth'), ('no_password_wanted', 'masterauth', 'requirepass')
    )
    -- requirepass is the default user's password. If masteruser names another user, masterauth is unrelated to it.
    AND a.user = 'default'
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
    Nothing is reported if an ACL user accepts the masterauth, or if a certificate may authenticate the replica
    (tls-auth-clients-user; Redis 8.6, Valkey 9).
  - "The file could not be read completely: the other password may be in the missing part."
references: ["redis/redis#4667", "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"]
fix:
  - title: "add the missing password to the config file of the stopped node"
    risk: safe
    procedure: complete-passwords
  - advice:
      - text: In the config file, set {absent} to the same password as {present} (SHARED_PASSWORD). If the default user
          gets its password from an ACL rule, use that password instead.
        config: "{absent} {SHARED_PASSWORD}"
      - text: Set the password on the running server too.
        if: [node.pid, absent = masterauth]
        run: CONFIG SET masterauth {SHARED_PASSWORD}
      - text: Before requirepass takes effect, give the password to all clients, and set it as masterauth on all nodes.
        if: absent = requirepass
