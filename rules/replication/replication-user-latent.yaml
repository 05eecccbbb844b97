title: A node's replication user would be rejected by a new master
severity: warning
fix_kind: choice
harm: later
applies: ">=6.0"
key: [node]
subjects: [node, target]
sql: |
  SELECT t.node AS node, MIN(t.target) AS target, COUNT(*) AS targets, t.user AS user, MIN(t.result) AS result
  FROM takeover_login AS t
  LEFT JOIN replica_link AS l ON l.node = t.node AND l.master = t.target AND l.status = 'down'
  WHERE t.user IS NOT NULL AND t.result IN ('unknown_user', 'no_permission') AND l.node IS NULL
  GROUP BY t.node
message: "{node:node} would fail to replicate from {target:node}, where the replication user \"{user}\" {result}"
impact: "Nothing is failing yet. The node will stop replicating after the next failover or reconnect."
words:
  result:
    unknown_user: does not exist
    no_permission: lacks replication permissions
explain: |
  masteruser is used only when a replication link is established, so a missing user goes unnoticed until then. Any node
  of a shard may become the master after a failover. The user must therefore be enabled on every node, with permission
  to run psync, replconf and ping.
  With dual-channel replication (Valkey 9.1.0), a full sync also needs the sync command.
  To check manually: run ACL GETUSER on each node of the shard.
explains: [auth/acl-not-persisted]
evidence:
  - { node: node, config: masteruser }
  - { source: "{target:node} ACL LIST", text: "{user}: {result}" }
falsepositives:
  - "The link to that node is already down (see replication-user-noperm)."
  - "Nothing is reported if the users of a node could not be read."
references:
  - "redis/redis#7988"
  - "redis/redis#7144"
fix:
  - title: "allow the replication user to replicate on every node"
    risk: safe
    procedure: grant-replication
  - advice:
      - text: Allow the user to replicate on every node of the shard.
        if: result = no_permission
        on: node.shard
        run: ACL SETUSER {user} on +psync +sync +replconf +ping
      - on: node.shard
        run: ACL SAVE
      - text: Create the user on every node of the shard. Replace MASTER_PASSWORD with the password in masterauth.
        if: result = unknown_user
        on: node.shard
        run: ACL SETUSER {user} on >{MASTER_PASSWORD} +psync +sync +replconf +ping
      - on: node.shard
        run: ACL SAVE
tests:
  - name: the replica itself lacks the user
    given:
      takeover_login:
        - { node: "h:9001", target: "h:9004", result: unknown_user, user: repl, now: 0 }
        - { node: "h:9004", target: "h:9001", result: works, user: repl, now: 1 }
    expect: [{ node: "h:9001", target: "h:9004", targets: 1, user: repl }]
  - name: the link is down already
    given:
      takeover_login: [{ node: "h:9004", target: "h:9001", result: no_permission, user: repl, now: 1 }]
      replica_link: [{ node: "h:9004", master: "h:9001", status: down }]
    expect: []
  - name: nothing is known of the users
    given: { takeover_login: [{ node: "h:9001", target: "h:9004", result: unknown, user: repl, now: 0 }] }
    expect: []
