title: A node's replication user would be rejected by a new master
severity: warning
basis: observation
fix_kind: choice
harm: later
applies: ">=6.0"
obstacles: [link_refused]
key: [node]
subjects: [node, target]
sql: |
  SELECT a.origin AS node, MIN(a.target) AS target, COUNT(*) AS targets, a.user AS account, a.result AS result,
    -- Exclude the default user from the repair, because the default user may have been restricted on purpose.
    NULLIF(a.user, 'default') AS user
  FROM authentication AS a
  LEFT JOIN replica_link AS l ON l.node = a.origin AND l.master = a.target AND l.status = 'down'
  WHERE a.purpose = 'replication' AND a.variant = 'running' AND a.relation <> 'other_shard' AND l.node IS NULL
    AND a.result IN ('unknown_user', 'user_off', 'no_permission')
  GROUP BY a.origin
message: "{node:node} would fail to replicate from {target:node}, where the replication user \"{account}\" {result}"
impact: "After a failover or reconnect, the node may be unable to replicate."
words:
  result:
    unknown_user: does not exist
    user_off: is disabled
    no_permission: lacks replication permissions
explain: |
  masteruser is used only when a replication link is established, so a missing user goes unnoticed until then. Any node
  of a shard may become the master after a failover. The user must therefore be enabled on every node, with permission
  to run psync and replconf.
  Without psync, a replica falls back to SYNC, which sends no ACKs. Without replconf, the link breaks every second
  (Redis 7.2.11 and 8.8.0, Valkey 9.1.0).
  With dual-channel replication (Valkey 9.1.0), a full sync also needs the sync command.
  To check manually: run ACL GETUSER on each node of the shard.
explains: [auth/acl-not-persisted, replication/link-flapping]
evidence:
  - { node: node, config: masteruser }
  - { source: "{target:node} ACL LIST", text: "{account}: {result}" }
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
        if: [user, not result = unknown_user]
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
      - text: >-
          If the default user is restricted on purpose, set masteruser and masterauth to a dedicated replication user on
          every node of the shard.
        if: not user
