title: A user's permissions differ on one node
severity: error
applies: ">=6.0"
key: [node, user]
subjects: [node]
topics: [NOPERM, EXECABORT, ERR]
sql: |
  WITH asked AS (
    SELECT c.node AS node
    FROM collection AS c
    JOIN node AS n ON n.node = c.node AND n.state = 'answered' AND n.known_nodes > 1
    WHERE c.collector = 'ACL LIST' AND c.status = 'ok'
  ),
  names AS (
    SELECT DISTINCT u.user AS user FROM acl_user AS u WHERE u.origin = 'live'
  ),
  -- 0 stands for "this node has no such user".
  held AS (
    SELECT a.node AS node, w.user AS user, COALESCE(u.rules_no, 0) AS rules_no, u.passwords AS passwords,
      u.is_on || u.commands || u.keys || u.channels AS rights
    FROM asked AS a
    JOIN names AS w ON 1 = 1
    LEFT JOIN acl_user AS u ON u.node = a.node AND u.user = w.user AND u.origin = 'live'
  ),
  counted AS (
    SELECT h.user AS user, h.rules_no AS rules_no, COUNT(*) AS nodes, MIN(h.node) AS example, h.passwords AS passwords, h.rights AS rights,
      -- Nodes that lack a user don't outvote two that have it.
      ROW_NUMBER() OVER (
        PARTITION BY h.user ORDER BY h.rules_no <> 0 AND COUNT(*) > 1 DESC, COUNT(*) DESC, h.rules_no DESC
      ) AS place
    FROM held AS h
    GROUP BY h.user, h.rules_no
  )
  SELECT h.node AS node, h.user AS user, c.nodes AS nodes, c.example AS example, (SELECT COUNT(*) FROM asked) AS asked,
    CASE WHEN h.rules_no = 0 THEN 'missing' WHEN c.rules_no = 0 THEN 'extra'
      WHEN r.node IS NOT NULL THEN 'at another step of a password rotation' ELSE 'different' END AS how,
    IIF(r.node IS NOT NULL, 'warning', NULL) AS severity,
    IIF(c.rules_no = 0 OR r.passwords > c.passwords, h.node, c.example) AS holder,
    IIF(c.rules_no = 0 OR r.passwords > c.passwords, c.example, h.node) AS other
  FROM held AS h
  JOIN counted AS c ON c.user = h.user AND c.place = 1
  -- In a rotation only the number of passwords differs. The line with more of them locks nobody out.
  LEFT JOIN acl_user AS r ON r.node = h.node AND r.user = h.user AND r.origin = 'live'
    AND h.rights = c.rights AND h.passwords * c.passwords > 0 AND h.passwords <> c.passwords
  WHERE h.rules_no <> c.rules_no
    -- The default user's password is requirepass, which has findings of its own.
    AND NOT (h.user = 'default' AND COALESCE(h.passwords, 0) <= 1)
    -- Groups that share nothing but their Sentinels need not be alike.
    AND (SELECT COUNT(*) FROM node AS g JOIN member AS t ON t.node = g.node AND t.role = 'master' WHERE g.cluster_enabled = 0) < 2
message: "user {user} is {how} on {node:node}: {nodes} of {asked} nodes agree on another state"
impact: "clients of that user may fail with NOPERM or WRONGPASS as soon as their keys, or a failover, send them to this node"
explain: |
  ACL users are not shared by the cluster. ACL SETUSER changes the node that it is sent to and no other: not the other
  masters, not even the node's own replicas. An application that logs in everywhere then works on most slots and fails on
  some, or works until a failover.
  The rules are compared as the server stores them, passwords included (as numbers: the passwords themselves are not kept).
  By hand: ACL LIST on each node, sorted, and diff.
explains: [clients/commands-refused, auth/acl-not-persisted, auth/auth-failure-burst, auth/logins-refused]
evidence:
  - { source: "{node:node} ACL LIST", text: "user {user}: {how}" }
  - { source: "{example:node} ACL LIST", text: "user {user}: as on {nodes:plural(node)}" }
falsepositives:
  - "The user is being rolled out node by node right now."
  - "The default user differs by its password only: that is password-differs-between-nodes."
references:
  - "redis/redis#6738"
  - "redis/redis#7144"
  - "redis/redis#9554"
fix:
  - advice: |
      Copy the correct line from a node that has it (it holds hashes, not passwords), and replay it on {other}:
        redis-cli -u redis://{holder} ACL LIST
        redis-cli -u redis://{other} ACL SETUSER {user} reset RULES-OF-THAT-LINE
      Then persist it, with the first command if the node has an aclfile, otherwise the second:
        redis-cli -u redis://{other} ACL SAVE
        redis-cli -u redis://{other} CONFIG REWRITE
      If the user is not wanted anywhere: ACL DELUSER {user} on {holder}
tests:
  - name: one of three nodes has other rules
    given:
      node:
        - { node: "h:9001", state: answered, known_nodes: 3 }
        - { node: "h:9002", state: answered, known_nodes: 3 }
        - { node: "h:9003", state: answered, known_nodes: 3 }
      collection:
        - { node: "h:9001", collector: ACL LIST, status: ok }
        - { node: "h:9002", collector: ACL LIST, status: ok }
        - { node: "h:9003", collector: ACL LIST, status: ok }
      acl_user:
        - { node: "h:9001", origin: live, user: app, rules_no: 1, passwords: 1 }
        - { node: "h:9002", origin: live, user: app, rules_no: 1, passwords: 1 }
        - { node: "h:9003", origin: live, user: app, rules_no: 2, passwords: 1 }
        - { node: "h:9003", origin: /etc/users.acl, user: app, rules_no: 1, passwords: 1 }
    expect: [{ node: "h:9003", user: app, how: different, nodes: 2, asked: 3 }]
  - name: one node lacks the user, one user is on one node only
    given:
      node:
        - { node: "h:9001", state: answered, known_nodes: 3 }
        - { node: "h:9002", state: answered, known_nodes: 3 }
        - { node: "h:9003", state: answered, known_nodes: 3 }
      collection:
        - { node: "h:9001", collector: ACL LIST, status: ok }
        - { node: "h:9002", collector: ACL LIST, status: ok }
        - { node: "h:9003", collector: ACL LIST, status: ok }
      acl_user:
        - { node: "h:9001", origin: live, user: app, rules_no: 1, passwords: 1 }
        - { node: "h:9002", origin: live, user: app, rules_no: 1, passwords: 1 }
        - { node: "h:9001", origin: live, user: tmp, rules_no: 3, passwords: 1 }
    expect: [{ node: "h:9003", user: app, how: missing }, { node: "h:9001", user: tmp, how: extra }]
  - name: the default users differ by their password
    given:
      node: [{ node: "h:9001", state: answered, known_nodes: 2 }, { node: "h:9002", state: answered, known_nodes: 2 }]
      collection: [{ node: "h:9001", collector: ACL LIST, status: ok }, { node: "h:9002", collector: ACL LIST, status: ok }]
      acl_user:
        - { node: "h:9001", origin: live, user: default, rules_no: 1, passwords: 1 }
        - { node: "h:9002", origin: live, user: default, rules_no: 2, passwords: 0 }
    expect: []
  - name: the default user has two passwords on one node
    given:
      node: [{ node: "h:9001", state: answered, known_nodes: 2 }, { node: "h:9002", state: answered, known_nodes: 2 }]
      collection: [{ node: "h:9001", collector: ACL LIST, status: ok }, { node: "h:9002", collector: ACL LIST, status: ok }]
      acl_user:
        - { node: "h:9001", origin: live, user: default, rules_no: 1, passwords: 2 }
        - { node: "h:9002", origin: live, user: default, rules_no: 2, passwords: 1 }
    expect: [{ node: "h:9001", user: default, how: different }]
  - name: all alike, a node that could not be asked, a node that is not a member yet
    given:
      node:
        - { node: "h:9001", state: answered, known_nodes: 3 }
        - { node: "h:9002", state: answered, known_nodes: 3 }
        - { node: "h:9003", state: answered, known_nodes: 3 }
        - { node: "h:9004", state: refused, known_nodes: 3 }
        - { node: "h:9009", state: answered, known_nodes: 1 }
      collection:
        - { node: "h:9001", collector: ACL LIST, status: ok }
        - { node: "h:9002", collector: ACL LIST, status: ok }
        - { node: "h:9003", collector: ACL LIST, status: denied }
        - { node: "h:9003", collector: ACL LOG, status: ok }
        - { node: "h:9004", collector: ACL LIST, status: ok }
        - { node: "h:9009", collector: ACL LIST, status: ok }
      acl_user:
        - { node: "h:9001", origin: live, user: app, rules_no: 1, passwords: 1 }
        - { node: "h:9002", origin: live, user: app, rules_no: 1, passwords: 1 }
    expect: []
  - name: two groups of servers outside of clusters
    given:
      node:
        - { node: "h:9001", state: "answered", known_nodes: 3 }
        - { node: "h:9002", state: "answered", known_nodes: 3 }
        - { node: "h:9003", state: "answered", known_nodes: 3 }
        - { node: "a:1", cluster_enabled: 0 }
        - { node: "b:1", cluster_enabled: 0 }
      collection:
        - { node: "h:9001", collector: "ACL LIST", status: "ok" }
        - { node: "h:9002", collector: "ACL LIST", status: "ok" }
        - { node: "h:9003", collector: "ACL LIST", status: "ok" }
      acl_user:
        - { node: "h:9001", origin: "live", user: "app", rules_no: 1, passwords: 1 }
        - { node: "h:9002", origin: "live", user: "app", rules_no: 1, passwords: 1 }
        - { node: "h:9003", origin: "live", user: "app", rules_no: 2, passwords: 1 }
        - { node: "h:9003", origin: "/etc/users.acl", user: "app", rules_no: 1, passwords: 1 }
      member:
        - { id: "a1", node: "a:1", role: "master" }
        - { id: "b1", node: "b:1", role: "master" }
    expect: []
  - name: the first node has got the new password as well
    given:
      node: [{ node: "h:1", state: answered, known_nodes: 2 }, { node: "h:2", state: answered, known_nodes: 2 }]
      collection: [{ node: "h:1", collector: ACL LIST, status: ok }, { node: "h:2", collector: ACL LIST, status: ok }]
      acl_user:
        - { node: "h:1", origin: live, user: app, rules_no: 1, passwords: 2, is_on: 1, commands: +@all, keys: "~*", channels: "" }
        - { node: "h:2", origin: live, user: app, rules_no: 2, passwords: 1, is_on: 1, commands: +@all, keys: "~*", channels: "" }
    expect: [{ severity: warning, holder: "h:1" }]
