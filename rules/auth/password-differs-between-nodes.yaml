title: A node has a different password than the other nodes
severity: critical
fix_kind: repair
applies: ">=3.0"
proved_by_files: true
key: [node]
subjects: [node]
optional: [acl_user]
sql: |
  WITH reference AS (
    SELECT p.is_set AS is_set, p.value_no AS value_no
    FROM member AS m
    JOIN secret AS p ON p.origin IS NULL AND p.node = m.node AND p.name = 'requirepass'
    WHERE m.role = 'master' AND m.slot_count > 0
    GROUP BY p.is_set, p.value_no
    ORDER BY COUNT(*) DESC, p.is_set DESC, p.value_no
    LIMIT 1
  ),
  required AS (
    SELECT MAX(n.auth_required) AS by_some, MIN(n.auth_required) AS by_all
    FROM node AS n
    -- Sentinels have passwords of their own.
    JOIN member AS m ON m.node = n.node
    WHERE n.state = 'answered'
  )
  SELECT m.node AS node, m.role AS role,
    IIF(n.state IN ('wrong_password', 'no_password'), 'refused', 'other_password') AS how,
    IIF(n.state IN ('wrong_password', 'no_password'), n.detail, NULL) AS answer,
    -- Nothing in these files would ever send a client from one of them to another.
    IIF(n.origin = 'predicted' AND n.cluster_enabled = 0
      AND NOT EXISTS (SELECT 1 FROM sentinel_monitor AS s WHERE s.master IN (m.node, m.master)),
      'warning', NULL) AS severity,
    CASE WHEN n.state = 'no_password' OR p.is_set > r.is_set THEN 'only_here'
      WHEN EXISTS (
        SELECT 1 FROM secret AS w JOIN acl_user AS u ON u.node = w.node
        WHERE w.node = m.node AND w.origin IS NOT NULL AND w.name = 'requirepass' AND w.value_no = r.value_no
          AND u.origin <> 'live' AND u.user = 'default' AND u.password_no = p.value_no
      ) THEN 'user_line' END AS "case"
  FROM member AS m
  JOIN node AS n ON n.node = m.node
  CROSS JOIN required AS o
  LEFT JOIN secret AS p ON p.origin IS NULL AND p.node = m.node AND p.name = 'requirepass'
  LEFT JOIN reference AS r ON 1 = 1
  WHERE (n.state = 'wrong_password' AND o.by_some = 1 OR n.state = 'no_password' AND o.by_all = 0
      OR p.value_no <> r.value_no OR p.is_set > r.is_set)
    -- Groups that share nothing but their Sentinels need not be alike.
    AND (SELECT COUNT(*) FROM node AS g JOIN member AS t ON t.node = g.node AND t.role = 'master'
      WHERE g.cluster_enabled = 0) < 2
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
  - "If the default user's password was set with ACL, requirepass is empty but the node still requires a password."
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
          Until the password is fixed, don't repair the slots with another tool. That tool may consider the node lost
          and reassign its slots, which loses their keys.
        if: [in cluster, how = refused]
      - text: >-
          Save the password that this node accepts in a file, and plan the repair. Replace PASSWORD_FILE with the path
          of that file.
        if: how = refused
        rcdoctor: fix {all.seed} --node-password {node}={PASSWORD_FILE}
      - text: If nobody knows that password, correct requirepass, masterauth and any "user default" line in the config
          file, and restart the node. A node without persistence loses its data in a restart.
        if: how = refused
      - text: Remove or correct the "user default" line, which overrides requirepass at startup.
        if: case = user_line
      - text: >-
          Set masterauth on all nodes first, so that replication continues. Replace NEW_PASSWORD with the password that
          all nodes will use.
        if: how = other_password
        on: all.servers
        set: masterauth {NEW_PASSWORD}
      - if: node.group
        on: all.sentinels
        run: SENTINEL SET {node.group} auth-pass {NEW_PASSWORD}
      - text: Then require that password on all nodes. Clients need it from this point on.
        if: how = other_password
        on: all.servers
        set: requirepass {NEW_PASSWORD}
cases:
  only_here:
    message: "{node:node} requires a password, but other nodes do not"
  user_line:
    message: "{node:node} has a different password than the other nodes"
    cause: "a \"user default\" line overrides its requirepass"
tests:
  - name: one of three masters was changed, and answers because rcdoctor knows its password
    given:
      member:
        - { node: "h:1", role: master, slot_count: 5461 }
        - { node: "h:2", role: master, slot_count: 5461 }
        - { node: "h:3", role: master, slot_count: 5462 }
      node:
        - { node: "h:1", state: answered, auth_required: 1 }
        - { node: "h:2", state: answered, auth_required: 1 }
        - { node: "h:3", state: answered, auth_required: 1 }
      secret:
        - { node: "h:1", name: requirepass, is_set: 1, value_no: 2 }
        - { node: "h:2", name: requirepass, is_set: 1, value_no: 2 }
        - { node: "h:3", name: requirepass, is_set: 1, value_no: 1 }
    expect: [{ node: "h:3", how: other_password, role: master }]
  - name: masters are open, a replica has a password
    given:
      member: [{ node: "h:1", role: master, slot_count: 16384 }, { node: "h:4", role: replica, slot_count: 0 }]
      node: [{ node: "h:1", state: answered, auth_required: 0 }, { node: "h:4", state: answered, auth_required: 1 }]
      secret:
        - { node: "h:1", name: requirepass, is_set: 0 }
        - { node: "h:4", name: requirepass, is_set: 1, value_no: 1 }
    expect: [{ node: "h:4", how: other_password, case: only_here }]
  - name: one node refuses the password that another one took
    given:
      member: [{ node: "h:1", role: master, slot_count: 9000 }, { node: "h:2", role: master, slot_count: 7384 }]
      node: [{ node: "h:1", state: wrong_password }, { node: "h:2", state: answered, auth_required: 1 }]
      secret: [{ node: "h:2", name: requirepass, is_set: 1, value_no: 1 }]
    expect: [{ node: "h:1", how: refused }]
  - name: no password was given, one node requires one and another does not
    given:
      member: [{ node: "h:1", role: master, slot_count: 9000 }, { node: "h:2", role: master, slot_count: 7384 }]
      node: [{ node: "h:1", state: no_password, auth_required: 1 }, { node: "h:2", state: answered, auth_required: 0 }]
    expect: [{ node: "h:1", how: refused }]
  - name: in a tie the open master is password-not-on-every-node
    given:
      member: [{ node: "h:1", role: master, slot_count: 9000 }, { node: "h:2", role: master, slot_count: 7384 }]
      node: [{ node: "h:1", state: answered }, { node: "h:2", state: answered }]
      secret:
        - { node: "h:1", name: requirepass, is_set: 0 }
        - { node: "h:2", name: requirepass, is_set: 1, value_no: 1 }
    expect: []
  - name: a tie between two passwords is decided for the lower number
    given:
      member: [{ node: "h:1", role: master, slot_count: 9000 }, { node: "h:2", role: master, slot_count: 7384 }]
      node: [{ node: "h:1", state: answered }, { node: "h:2", state: answered }]
      secret:
        - { node: "h:1", name: requirepass, is_set: 1, value_no: 2 }
        - { node: "h:2", name: requirepass, is_set: 1, value_no: 1 }
    expect: [{ node: "h:1", how: other_password }]
  - name: replicas and empty masters have no vote, other secrets do not count, foreign nodes are left alone
    given:
      member:
        - { node: "h:1", role: master, slot_count: 16384 }
        - { node: "h:2", role: master, slot_count: 0 }
        - { node: "h:3", role: master, slot_count: 0 }
        - { node: "h:4", role: replica, slot_count: 3 }
        - { node: "h:5", role: replica, slot_count: 3 }
      node:
        - { node: "h:1", state: answered }
        - { node: "h:2", state: answered }
        - { node: "h:3", state: answered }
        - { node: "h:4", state: answered }
        - { node: "h:5", state: answered }
        - { node: "h:9", state: answered }
      secret:
        - { node: "h:1", name: requirepass, is_set: 1, value_no: 2 }
        - { node: "h:1", name: masterauth, is_set: 1, value_no: 1 }
        - { node: "h:1", name: tls-key-file-pass, is_set: 1, value_no: 1 }
        - { node: "h:2", name: requirepass, is_set: 1, value_no: 1 }
        - { node: "h:3", name: requirepass, is_set: 1, value_no: 1 }
        - { node: "h:4", name: requirepass, is_set: 1, value_no: 1 }
        - { node: "h:5", name: requirepass, is_set: 1, value_no: 1 }
        - { node: "h:9", name: requirepass, is_set: 1, value_no: 9 }
    expect: [{ node: "h:2" }, { node: "h:3" }, { node: "h:4" }, { node: "h:5" }]
  - name: every node requires a password and rcdoctor has none
    given:
      member: [{ node: "h:1", role: master, slot_count: 9000 }, { node: "h:2", role: master, slot_count: 7384 }]
      node:
        - { node: "h:1", state: no_password, auth_required: 1 }
        - { node: "h:2", state: no_password, auth_required: 1 }
    expect: []
  - name: every node refuses the password, which is then simply mistyped
    given:
      member: [{ node: "h:1", role: master, slot_count: 9000 }, { node: "h:2", role: master, slot_count: 7384 }]
      node: [{ node: "h:1", state: wrong_password }, { node: "h:2", state: wrong_password, auth_required: 1 }]
    expect: []
  - name: a wrong password where the others are open is a wrong user of rcdoctor, not a difference of passwords
    given:
      member: [{ node: "h:1", role: master, slot_count: 9000 }, { node: "h:2", role: master, slot_count: 7384 }]
      node: [{ node: "h:1", state: wrong_password }, { node: "h:2", state: answered, auth_required: 0 }]
    expect: []
  - name: the password of one node comes from ACL
    given:
      member: [{ node: "h:1", role: master, slot_count: 16384 }, { node: "h:4", role: replica, slot_count: 0 }]
      node: [{ node: "h:1", state: answered, auth_required: 1 }, { node: "h:4", state: answered, auth_required: 1 }]
      secret:
        - { node: "h:1", name: requirepass, is_set: 1, value_no: 1 }
        - { node: "h:4", name: requirepass, is_set: 0 }
    expect: []
  - name: two groups of servers outside of clusters
    given:
      member: [{ node: "h:1", role: master, slot_count: 16384 }, { node: "i:1", role: master, slot_count: 16384 }]
      node: [{ node: "h:1", cluster_enabled: 0 }, { node: "i:1", cluster_enabled: 0 }]
      secret: [{ node: "h:1", name: requirepass, value_no: 1 }, { node: "i:1", name: requirepass, value_no: 2 }]
    expect: []
  - name: its file has the right requirepass, and a user line with the old password
    given:
      member: [{ node: "h:1", role: master, slot_count: 16384 }, { node: "h:2", role: replica }]
      node: [{ node: "h:1", state: answered }, { node: "h:2", state: answered }]
      secret:
        - { node: "h:1", name: requirepass, is_set: 1, value_no: 1 }
        - { node: "h:2", name: requirepass, is_set: 1, value_no: 2 }
        - { node: "h:2", name: requirepass, is_set: 1, value_no: 1, origin: /2.conf }
      acl_user: [{ node: "h:2", origin: /2.conf, user: default, password_no: 2 }]
    expect: [{ node: "h:2", case: user_line }]
  - name: files of a replica that nothing promotes, of a cluster node, and a running replica
    given:
      member: [{ node: "h:1", role: master, slot_count: 1 }, { node: "h:2" }, { node: "h:3" }, { node: "h:4" }]
      node:
        - { node: "h:2", origin: predicted, cluster_enabled: 0 }
        - { node: "h:3", origin: predicted, cluster_enabled: 1 }
        - { node: "h:4", origin: observed, cluster_enabled: 0 }
      secret:
        - { node: "h:1", name: requirepass, is_set: 1, value_no: 1 }
        - { node: "h:2", name: requirepass, is_set: 1, value_no: 2 }
        - { node: "h:3", name: requirepass, is_set: 1, value_no: 3 }
        - { node: "h:4", name: requirepass, is_set: 1, value_no: 4 }
    expect: [{ node: "h:2", severity: warning }, { node: "h:3", severity: null }, { node: "h:4", severity: null }]
  - name: files of a pair, beside the Sentinel of another master
    given:
      member: [{ node: "h:1", role: master, slot_count: 16384 }, { node: "h:2", role: replica, master: "h:1" }]
      node: [{ node: "h:2", cluster_enabled: 0, origin: predicted }]
      secret:
        - { node: "h:1", name: requirepass, is_set: 1, value_no: 1 }
        - { node: "h:2", name: requirepass, is_set: 1, value_no: 2 }
      sentinel_monitor: [{ node: "s:1", master: "h:9" }]
    expect: [{ node: "h:2", severity: warning }]
