title: A master refuses its replica's password
severity: critical
applies: ">=3.0"
key: [replica]
subjects: { replica: from, master: to }
sql: |
  SELECT c.origin AS replica, c.target AS master, c.purpose AS purpose, c.rung AS rung, c.result AS result,
    c.since_seconds AS since_seconds, c.since_seconds AS down_seconds, c.source AS source, c.text AS text,
    CASE WHEN d.node IS NOT NULL THEN 'refuses its login, as it lacks the masteruser that the other nodes have'
      WHEN c.result = 'no_password_wanted' THEN 'has no requirepass, and refuses a replica that sends a password'
      ELSE 'refuses the password in its masterauth' END AS why
  FROM broken_contact AS c
  LEFT JOIN config_drift AS d ON d.node = c.origin AND d.name = 'masteruser' AND d.value = ''
  WHERE c.purpose = 'replication' AND c.result IN ('wrong_password', 'no_password_wanted')
message: "{replica:node} cannot sync: {master:node} {why}"
impact: "it has stopped replicating from {master:node}; if that master fails, this replica may not take over"
explain: |
  When a replica connects, it first sends AUTH with its masterauth, and gives up if the master answers with an error. The
  master refuses when the password differs from its own requirepass. It also refuses any password when it has none
  itself: AUTH on an open node is an error, and the replica does not continue without it.
  This happens when a password was changed on some nodes only, or mistyped in one file. The cluster bus uses no
  password, so CLUSTER NODES and cluster_state still look healthy.
  By hand: INFO replication on the replica says master_link_status:down, and its log repeats "Unable to AUTH to MASTER"
  (PRIMARY in Valkey 8 and later) with WRONGPASS, "invalid password" or "no password is set". From Redis 6.0 on the master
  keeps the refused attempts in ACL LOG.
explains:
  - config/passwords-differ-in-files
  - traffic/masterauth-wrong
  - clients/connection-churn
  - auth/password-not-persisted
  - config/masterauth-missing-in-file
  - replication/replication-link-down
  - replication/masterauth-latent
  - auth/password-not-on-every-node
  - topology/orphaned-master
  - topology/no-replica-can-take-over
  - topology/replica-too-stale-to-fail-over
  - topology/failover-stuck
  - replication/min-replicas-blocks-writes
  - replication/replica-refuses-stale-reads
  - replication/cross-shard-stale-history
evidence:
  - { source: "{source}", text: "{text}" }
  - { node: replica, info: master_link_status }
  - { node: replica, info: master_link_down_since_seconds }
  - { node: replica, config: masterauth }
  - { node: master, config: requirepass }
  - { node: master, info: errorstat_WRONGPASS }
falsepositives:
  - "A replica with a masteruser logs in as that user, so comparing its password with requirepass proves nothing."
  - "The link is down and the password is right: the test login to the master was accepted."
  - "The link is still up: masterauth-latent reports it."
references:
  - "redis/redis#4667"
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
  - "src/replication.c"
fix:
  - title: "give all nodes the same passwords: masterauth everywhere first, then requirepass, then the config files, then test every pair"
    risk: disruptive
    procedure: align-passwords
  - advice: |
      Give {replica} the password of its master. In a config file the last masterauth line wins, included files too:
        masterauth PASSWORD
      A node that was started without a config file can't persist it, and forgets it when it restarts.
tests:
  - name: the master refuses the password
    given:
      broken_contact: [{ origin: "h:9004", target: "h:9001", purpose: replication, rung: login, result: wrong_password, since_seconds: 42 }]
    expect: [{ replica: "h:9004", master: "h:9001" }]
  - name: the master has no password, and refuses any
    given:
      broken_contact: [{ origin: "h:9004", target: "h:9001", purpose: replication, rung: login, result: no_password_wanted, since_seconds: 42 }]
    expect: [{ replica: "h:9004", master: "h:9001" }]
  - name: it has none, which is masterauth-missing
    given:
      broken_contact: [{ origin: "h:9004", target: "h:9001", purpose: replication, rung: login, result: no_password, since_seconds: 42 }]
    expect: []
  - name: the user may not log in, which is replication-user-noperm
    given:
      broken_contact: [{ origin: "h:9004", target: "h:9001", purpose: replication, rung: login, result: user_off, since_seconds: 42 }]
    expect: []
