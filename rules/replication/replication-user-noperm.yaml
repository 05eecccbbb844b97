title: The replication user is missing, disabled, or may not replicate
severity: critical
applies: ">=6.0"
key: [replica]
subjects: { replica: from, master: to }
sql: |
  SELECT c.origin AS replica, c.target AS master, c.purpose AS purpose, c.rung AS rung, c.result AS result,
    c.since_seconds AS since_seconds, c.source AS source, c.text AS text, u.value AS user,
    COALESCE(u.value, 'default') AS account, COALESCE(NULLIF(u.value, 'default'), 'replicator') AS wanted,
    CASE c.result WHEN 'unknown_user' THEN 'does not exist' WHEN 'user_off' THEN 'may not log in' ELSE 'may not replicate' END AS how
  FROM broken_contact AS c
  LEFT JOIN config AS u ON u.name = 'masteruser' AND u.node = c.origin AND u.origin = 'live' AND u.value <> ''
  WHERE c.purpose = 'replication' AND c.result IN ('unknown_user', 'user_off', 'no_permission')
message: "{replica:node} logs in to {master:node} as user {account}, which {how} there"
impact: "replication has stopped; the replica goes stale and can't take over safely"
explain: |
  A replica logs in as the ACL user in its masteruser, or as default if that is empty. The user must exist and be enabled on the
  master, and be allowed psync, replconf and ping. If you disable the default user, give the replicas another one. To a
  replica the master says WRONGPASS in all these cases, as if the password were wrong; its ACL LOG tells them apart.
  By hand: ACL LOG and ACL GETUSER on the master.
explains:
  - clients/commands-refused
  - auth/acl-not-persisted
  - replication/replication-link-down
  - auth/acl-users-drift
  - topology/no-replica-can-take-over
  - topology/replica-too-stale-to-fail-over
  - topology/failover-stuck
  - replication/min-replicas-blocks-writes
  - replication/replica-refuses-stale-reads
evidence:
  - { node: replica, config: masteruser }
  - { node: replica, info: master_link_status }
  - { source: "{master:node} ACL LIST", text: "{account}: {how}" }
falsepositives:
  - "The link is up: then nothing fails yet, and that is replication-user-latent."
references:
  - "redis/redis#6985"
  - "redis/redis#7180"
  - "bitnami/bitnami-docker-redis#228"
fix:
  - title: "let the user replicate on every node"
    risk: safe
    procedure: grant-replication
  - advice: |
      Give replication a user of its own, named in masteruser. Create it on every node, since any may become the master:
        redis-cli -u redis://{master} ACL SETUSER {wanted} on '>MASTERAUTH' +psync +replconf +ping
        redis-cli -u redis://{replica} CONFIG SET masteruser {wanted}
        redis-cli -u redis://{master} ACL SAVE         or CONFIG REWRITE where there is no aclfile
tests:
  - name: the master has lost the user
    given:
      broken_contact: [{ origin: "h:9004", target: "h:9001", purpose: replication, rung: login, result: unknown_user }]
      config: [{ node: "h:9004", name: masteruser, value: repl, origin: live }]
    expect: [{ replica: "h:9004", master: "h:9001", user: repl, account: repl, how: does not exist }]
  - name: a command is missing
    given:
      broken_contact: [{ origin: "h:9004", target: "h:9001", purpose: replication, rung: rights, result: no_permission }]
      config: [{ node: "h:9004", name: masteruser, value: repl, origin: live }]
    expect: [{ user: repl, how: may not replicate }]
  - name: the default user is off, and the replica has no other
    given:
      broken_contact: [{ origin: "h:9004", target: "h:9001", purpose: replication, rung: login, result: user_off }]
      config: [{ node: "h:9004", name: masteruser, value: "", origin: live }]
    expect: [{ user: ~, account: default, how: may not log in }]
  - name: the password is wrong, which is masterauth-wrong
    given:
      broken_contact: [{ origin: "h:9004", target: "h:9001", purpose: replication, rung: login, result: wrong_password }]
    expect: []
