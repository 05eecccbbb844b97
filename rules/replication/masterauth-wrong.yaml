title: A master rejects its replica's password
severity: critical
basis: observation
fix_kind: repair
proved_by_files: true
obstacles: [no_candidate, link_refused]
key: [replica]
subjects: { replica: from, master: to }
sql: |
  SELECT c.origin AS replica, c.target AS master, c.purpose AS purpose, c.layer AS layer, c.result AS result,
    c.since_seconds AS since_seconds, c.since_seconds AS down_seconds, c.source AS source, c.text AS text,
    CASE WHEN d.node IS NOT NULL THEN 'no_masteruser'
      WHEN c.result = 'no_password_wanted' THEN 'master_is_open'
      ELSE 'wrong_password' END AS why,
    d.usual AS usual_user
  FROM broken_connection AS c
  LEFT JOIN config_drift AS d ON d.node = c.origin AND d.name = 'masteruser' AND d.value = ''
  WHERE c.purpose = 'replication' AND c.result IN ('wrong_password', 'no_password_wanted')
message: "{replica:node} cannot sync"
cause: "{master:node} {why}"
impact: "The replica receives no writes, and may not be promoted."
words:
  why:
    no_masteruser: rejects the replica, which lacks the masteruser setting that the other nodes have
    master_is_open: has no requirepass, so it rejects the password that the replica sends
    wrong_password: "rejects the replica because masterauth is wrong or the user is disabled"
explain: |
  When a replica connects, it first sends AUTH with its masterauth, and aborts the handshake if the master replies with
  an error. The master rejects a password that differs from its own requirepass. A master without a password also
  replies to AUTH with an error, and the replica does not continue unauthenticated. This happens when a password was
  changed on some nodes only, or mistyped in one file. The cluster bus uses no password, so CLUSTER NODES and
  cluster_state still look healthy. In a capture each attempt ends with an RST, since the replica closes while replies
  are pending.
  To check manually: INFO replication on the replica shows master_link_status:down, and its log repeats "Unable to AUTH
  to MASTER" (PRIMARY in Valkey 8 and later) with WRONGPASS, "invalid password" or "no password is set". Since Redis
  6.0, the master records the rejected attempts in ACL LOG.
breaks: [saved_passwords, replication_login, sessions]
explains: [auth/password-not-on-every-node, auth/logins-refused]
evidence:
  - { source: "{source}", text: "{text}" }
  - { node: replica, info: master_link_status }
  - { node: replica, info: master_link_down_since_seconds }
  - { node: replica, config: masterauth }
  - { node: master, config: requirepass }
  - { node: master, info: errorstat_WRONGPASS }
falsepositives:
  - "The link is down for another reason, and the master accepted the password in a test."
  - "The link is still up (see masterauth-latent)."
references:
  - "redis/redis#4667"
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
  - "src/replication.c"
fix:
  - title: "set the same passwords on all nodes (masterauth, then requirepass), and persist them"
    risk: disruptive
    procedure: align-passwords
  - advice:
      - text: >-
          Set masterauth, replacing MASTER_PASSWORD with the password that the master requires. In a config file and its
          includes, the last masterauth line takes effect.
        if: why = wrong_password
        on: replica
        set: masterauth {MASTER_PASSWORD}
      - text: Give the replica the same masteruser as the other nodes.
        if: why = no_masteruser
        on: replica
        set: masteruser {usual_user}
      - text: Clear masterauth on the replica. If the master is supposed to require a password, restore its requirepass
          instead.
        if: why = master_is_open
        on: replica
        set: masterauth ""
cases:
  capture:
    basis: observation
    sql: |
      SELECT COALESCE(l.replica, l.client) AS replica, l.node AS master, l.count AS attempts,
        CAST(l.seconds AS INTEGER) AS seconds, l.first_frame AS first_frame, l.first_at AS first_at, l.stream AS stream,
        l.last_frame AS last_frame, l.is_over AS is_over
      FROM traffic_login AS l
      WHERE l.is_replica = 1 AND l.outcome = 'wrong_password'
        -- A replica's port is unknown on connections that began before the capture.
        -- To avoid reporting a replica twice, prefer connections from the same host whose port is known.
        AND (l.replica IS NOT NULL OR NOT EXISTS (
          SELECT 1 FROM traffic_login AS k
          WHERE k.client = l.client AND k.node = l.node AND k.outcome = l.outcome AND k.replica IS NOT NULL
        ))
    message: >-
      {replica:node} tries to sync with {master:node} using the wrong password ({attempts:plural(attempt)}, first in
      frame {first_frame})
    evidence:
      - source: "{replica:node} to {master:node}, {first_at}"
        text: "AUTH returned an error: frame {first_frame}, tcp.stream eq {stream}"
      - { source: "{replica:node} to {master:node}", text: "{attempts:plural(attempt)} in {seconds:duration}" }
    fix:
      - advice:
          - text: >-
              Set masterauth, replacing MASTER_PASSWORD with the master's password. Every node of the shard needs this
              setting, because a failover changes the roles.
            on: replica.shard
            set: masterauth {MASTER_PASSWORD}
