title: A node has a different password than the other nodes
severity: warning
basis: observation
fix_kind: repair
blocks: [promotion]
proved_by_files: true
obstacles: [locked_out]
key: [node]
subjects: [node]
optional: [acl_password, sentinel_master, sentinel_monitor]
sql: |
  WITH required AS (
    SELECT MAX(n.auth_required) AS by_some, MIN(n.auth_required) AS by_all, MAX(n.cluster_enabled) = 0 AS is_standalone
    FROM node AS n
    -- Compare only masters and replicas, because Sentinels have separate passwords.
    JOIN member AS m ON m.node = n.node
    WHERE n.state = 'answered'
  ),
  monitored AS (SELECT s.master AS master FROM sentinel_master AS s UNION SELECT s.master FROM sentinel_monitor AS s)
  SELECT m.node AS node, m.role AS role,
    IIF(n.state IN ('wrong_password', 'no_password'), 'refused', 'other_password') AS how,
    IIF(n.state IN ('wrong_password', 'no_password'), n.detail, NULL) AS answer,
    -- Without cluster mode or Sentinel, clients are never redirected, so a replica may have its own password.
    IIF(o.is_standalone AND COALESCE(m.master, m.node) NOT IN monitored, NULL, 'critical') AS severity,
    CASE WHEN o.is_standalone AND COALESCE(m.master, m.node) NOT IN monitored THEN 'unmanaged'
      WHEN 'no_password' IN (n.state, a.result) THEN 'only_here'
      -- Detect a "user default" line that overrides requirepass with a different password.
      WHEN EXISTS (
        SELECT 1 FROM secret AS w JOIN acl_password AS p ON p.node = w.node AND p.origin = w.origin
        WHERE w.node = m.node AND w.name = 'requirepass' AND p.user = 'default'
        GROUP BY w.origin HAVING MAX(p.value_no = w.value_no) = 0
      ) THEN 'user_line' END AS "case"
  FROM member AS m
  JOIN node AS n ON n.node = m.node
  CROSS JOIN required AS o
  LEFT JOIN authentication AS a ON a.target = m.node AND a.purpose = 'client' AND a.variant = 'running'
  WHERE a.result IN ('no_password', 'wrong_password')
    -- Independent masters may have different passwords on purpose, so skip deployments with several such masters.
    OR (n.state = 'wrong_password' AND o.by_some = 1 OR n.state = 'no_password' AND o.by_all = 0)
      AND (o.is_standalone IS NOT 1 OR (SELECT COUNT(*) FROM member AS t WHERE t.role = 'master') < 2)
message: "{node:node} does not accept the same password as the other nodes"
impact: >-
  Clients fail when they are redirected to or from this node. Replication between this node and the others will fail at
  the next reconnect.
explain: |
  Every node keeps its own password: CONFIG SET requirepass changes one node, not the cluster. Clients of a cluster are
  redirected from node to node and authenticate to every node with the same password, so only requests for the slots of
  this node fail. Replicas authenticate to their master with one masterauth, which must work on every node.
  The cluster bus uses no password, so the node stays in the cluster and appears healthy in CLUSTER NODES. Other tools
  report the node as down or its slots as not covered. That diagnosis is wrong, and reassigning the slots to other
  masters loses the node's data.
  Only the hashes in ACL LIST show which passwords a node accepts. CONFIG GET requirepass keeps the old value after ACL
  SETUSER has replaced the password, and a "user default" line overrides requirepass at startup (Redis 7.2.11 and 8.8.0,
  Valkey 9.1.0).
  To check manually: redis-cli with the usual password gets PONG on the other nodes. This node replies with WRONGPASS,
  "invalid password" or NOAUTH.
breaks: [saved_passwords, replication_login]
explains: [replication/masterauth-missing, replication/masterauth-wrong]
evidence:
  - { source: "{node:node} AUTH", text: "{answer}" }
  - { node: node, config: requirepass }
  - { node: node, config: masterauth }
falsepositives:
  - "All nodes have the same password, or none has one."
  - "No password was given to rcdoctor and every node requires one, so the passwords cannot be compared."
  - "The node has no password at all while the others have one (see password-not-on-every-node)."
  - "The values of requirepass differ, but ACL LIST shows a password that all nodes accept."
references:
  - "redis/redis-doc docs/management/security"
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/security/"
  - "src/acl.c"
fix:
  - title: set the same passwords on all nodes (masterauth, then requirepass), then persist and test them
    risk: disruptive
    procedure: align-passwords
  - advice:
      - text: >-
          Until the password is fixed, don't repair the slots with another tool. A tool that cannot authenticate may
          assign this node's slots to other nodes, which loses the keys in those slots.
        if: [in cluster, how = refused]
      - text: >-
          Save this node's current password in a file, so that rcdoctor can connect and plan a repair. Replace
          PASSWORD_FILE with the path of that file.
        if: how = refused
        rcdoctor: fix {all.seed} --node-password {node}={PASSWORD_FILE}
      - text: If nobody knows the node's password, put the correct one in the config file (requirepass, masterauth and
          any "user default" line). It takes effect at the next start, and a node without persistence loses its data in
          a restart.
        if: how = refused
      - text: Remove or correct the "user default" line, which overrides requirepass at startup.
        if: case = user_line
      - text: >-
          Save the password in a file, and set it on all servers, replicas and Sentinels. Replace PASSWORD_FILE with
          the path of that file.
        if: [not in files, how = other_password]
        rcdoctor: password {node} --new-password-file {PASSWORD_FILE}
      - text: Set masterauth and requirepass to the same password (NEW_PASSWORD) on all servers. Give that password to
          the clients.
        if: [in files, how = other_password]
        on: all.servers
        set: masterauth {NEW_PASSWORD}
      - on: all.servers
        set: requirepass {NEW_PASSWORD}
      - text: The Sentinels need the same password, or they will consider the servers down.
        if: [in files, how = other_password, node.sentinels]
        on: node.sentinels
        config: sentinel auth-pass {node.group} {NEW_PASSWORD}
      - text: If Sentinels monitor these servers, give them that password with "sentinel auth-pass", or they will
          consider the servers down.
        if: [in files, how = other_password, not in cluster, not node.sentinels]
cases:
  unmanaged:
    fix_kind: choice
    explains: []
    breaks: []
    impact: "This matters only if the same clients use both servers, for example after a manual failover."
  only_here:
    message: "{node:node} requires a password, but other nodes do not"
  user_line:
    message: "{node:node} has a different password than the other nodes"
    cause: "a \"user default\" line overrides its requirepass"
