title: A node would fail to authenticate to a new master
severity: warning
basis: observation
fix_kind: repair
harm: later
proved_by_files: true
obstacles: [link_refused]
key: [node]
subjects: [node, target]
optional: [config]
sql: |
  SELECT a.origin AS node, COUNT(*) AS targets, MIN(a.target) AS target, a.user AS user, a.result AS result,
    a.result AS mismatch
  FROM authentication AS a
  LEFT JOIN replica_link AS l ON l.node = a.origin AND l.master = a.target AND l.status = 'down'
  WHERE a.purpose = 'replication' AND a.variant = 'running' AND l.node IS NULL
    AND a.result IN ('no_password', 'no_password_wanted', 'wrong_password')
    -- Compare passwords across shards only for the default user, because a dedicated replication user may have a
    -- different password in each shard.
    AND (a.relation <> 'other_shard' OR a.user = 'default')
    -- A replica with the priority 0 is not meant to become a master.
    AND (a.relation = 'current' OR a.target NOT IN (
      SELECT c.node FROM config AS c WHERE c.name = 'replica-priority' AND c.origin = 'live' AND c.value = '0'))
  GROUP BY a.origin
message: "After a failover or reconnect, {node:node} could not sync from {target:node}: {mismatch}"
impact: "Nothing is failing yet. A replica that cannot sync receives no writes, and cannot replace its master."
words:
  mismatch:
    no_password: masterauth is not set
    no_password_wanted: masterauth is set, but that node has no password
    wrong_password: masterauth does not match that node's password
  result:
    no_password: requires a password
    no_password_wanted: has no password, so AUTH fails
    wrong_password: does not have that password
explain: |
  masterauth is the password that a node sends when it connects to its master. An established replication link is not
  affected by password changes. A wrong or missing masterauth therefore goes unnoticed until a link breaks, a replica
  restarts or a failover makes another node the master. In a cluster any node may become a replica, masters included: an
  old master that rejoins after a failover becomes a replica of the node that replaced it. Each node needs a masterauth
  that works on every other node. A node without a password rejects AUTH, so masterauth breaks replication if the other
  nodes have no requirepass.
  An open link survives every change of its user except ACL DELUSER. CONFIG GET requirepass does not show what a node
  accepts: it keeps the old value after ACL SETUSER has replaced the password (Redis 7.2.11 and 8.8.0, Valkey 9.1.0).
  To check manually: run AUTH with the masteruser and masterauth of each node on all other nodes.
symptom_of: [saved_passwords]
explains: [auth/password-not-persisted]
evidence:
  - { node: node, config: masterauth }
  - { source: "{target:node}", text: "user {user} {result}" }
falsepositives:
  - "With tls-auth-clients-user (Redis 8.6, Valkey 9), a certificate can authenticate a node that has no masterauth."
  - "The link to the current master is already down. See masterauth-missing and masterauth-wrong."
references:
  - "bitnami/bitnami-docker-redis-sentinel#24"
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
  - "src/replication.c"
fix:
  - title: "set the same passwords on all nodes (masterauth, then requirepass), and persist them"
    risk: disruptive
    procedure: align-passwords
  - advice:
      - text: If the other nodes require a password, set masterauth, replacing MASTER_PASSWORD with that password.
        set: masterauth {MASTER_PASSWORD}
      - text: Make sure that all nodes have the same requirepass. If no node requires a password, remove masterauth.
