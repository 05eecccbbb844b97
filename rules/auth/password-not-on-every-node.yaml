title: A node has no password while the others have one
severity: error
fix_kind: repair
applies: ">=3.0"
proved_by_files: true
key: [node]
subjects: [node, master]
optional: [sentinel_monitor]
sql: |
  WITH reference AS (
    SELECT p.is_set AS is_set
    FROM member AS m
    JOIN secret AS p ON p.origin IS NULL AND p.node = m.node AND p.name = 'requirepass'
    WHERE m.role = 'master' AND m.slot_count > 0
    GROUP BY p.is_set
    ORDER BY COUNT(*) DESC, p.is_set DESC
    LIMIT 1
  )
  SELECT m.node AS node, m.master AS master, m.role AS role,
    -- A replica without a password replicates well, and nothing in these files would ever promote it.
    IIF(n.origin = 'predicted' AND n.cluster_enabled = 0
      AND NOT EXISTS (SELECT 1 FROM sentinel_monitor AS s WHERE s.master IN (m.node, m.master)),
      'warning', NULL) AS severity
  FROM member AS m
  JOIN node AS n ON n.node = m.node
  JOIN secret AS p ON p.origin IS NULL AND p.node = m.node AND p.name = 'requirepass'
  JOIN reference AS r ON 1 = 1
  WHERE p.is_set = 0 AND r.is_set = 1 AND n.auth_required IS NOT 1
    -- Groups that share nothing but their Sentinels need not be alike.
    AND (SELECT COUNT(*) FROM node AS g JOIN member AS t ON t.node = g.node AND t.role = 'master'
      WHERE g.cluster_enabled = 0) < 2
message: "{node:node} accepts clients without a password, unlike the other nodes"
impact: >-
  The node is open to anyone, but returns an error to clients that send the password. Nodes that have masterauth set
  cannot replicate from it.
explain: |
  CONFIG SET requirepass changes one node, not the cluster. If the password was set only on the masters, anyone who can
  reach the replicas can read the data and run commands. The missing password also breaks the next failover. A node
  without a password replies to AUTH with an error ("AUTH called without any password configured"), and a replica that
  receives this error aborts the handshake. When this node is promoted, the nodes that have a masterauth cannot
  replicate from it, and clients that authenticate to every node fail on its slots.
  To check manually: redis-cli without a password gets PONG on this node and NOAUTH on the other nodes.
breaks: [saved_passwords]
evidence: [{ node: node, config: requirepass }, { node: node, config: masterauth }]
falsepositives:
  - "No node has a password."
  - "The default user's password was set with ACL SETUSER, so requirepass is empty although a password is required."
  - "Most masters have no password but one node does. That node is reported by password-differs-between-nodes."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/security/"
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
  - "src/replication.c"
fix:
  - title: "set the same passwords on all nodes (masterauth, then requirepass), and persist them"
    risk: disruptive
    procedure: align-passwords
tests:
  - name: masters have a password, a replica has none
    given:
      member:
        - { node: "h:1", role: master, slot_count: 16384 }
        - { node: "h:4", role: replica, slot_count: 0, master: "h:1" }
      node: [{ node: "h:1", auth_required: 1 }, { node: "h:4", auth_required: 0 }]
      secret:
        - { node: "h:1", name: requirepass, is_set: 1 }
        - { node: "h:1", name: masterauth, is_set: 0 }
        - { node: "h:4", name: requirepass, is_set: 0 }
        - { node: "h:4", name: masterauth, is_set: 1 }
    expect: [{ node: "h:4", master: "h:1", role: replica }]
  - name: a tie between two masters is decided for the one with a password
    given:
      member: [{ node: "h:1", role: master, slot_count: 9000 }, { node: "h:2", role: master, slot_count: 7384 }]
      node: [{ node: "h:1", state: answered }, { node: "h:2", state: answered }]
      secret: [{ node: "h:1", name: requirepass, is_set: 0 }, { node: "h:2", name: requirepass, is_set: 1 }]
    expect: [{ node: "h:1" }]
  - name: most masters are open, one has a password
    given:
      member:
        - { node: "h:1", role: master, slot_count: 5000 }
        - { node: "h:2", role: master, slot_count: 5000 }
        - { node: "h:3", role: master, slot_count: 6384 }
      node: [{ node: "h:1", state: answered }, { node: "h:2", state: answered }, { node: "h:3", state: answered }]
      secret:
        - { node: "h:1", name: requirepass, is_set: 0 }
        - { node: "h:2", name: requirepass, is_set: 0 }
        - { node: "h:3", name: requirepass, is_set: 1 }
    expect: []
  - name: replicas and empty masters have no vote
    given:
      member:
        - { node: "h:1", role: master, slot_count: 16384 }
        - { node: "h:2", role: master, slot_count: 0 }
        - { node: "h:4", role: replica, slot_count: 5 }
      node: [{ node: "h:1", state: answered }, { node: "h:2", state: answered }, { node: "h:4", state: answered }]
      secret:
        - { node: "h:1", name: requirepass, is_set: 0 }
        - { node: "h:1", name: masterauth, is_set: 1 }
        - { node: "h:2", name: requirepass, is_set: 1 }
        - { node: "h:4", name: requirepass, is_set: 1 }
    expect: []
  - name: the password of one node comes from ACL
    given:
      member: [{ node: "h:1", role: master, slot_count: 16384 }, { node: "h:4", role: replica, slot_count: 0 }]
      node: [{ node: "h:1", auth_required: 1 }, { node: "h:4", auth_required: 1 }]
      secret: [{ node: "h:1", name: requirepass, is_set: 1 }, { node: "h:4", name: requirepass, is_set: 0 }]
    expect: []
  - name: two groups of servers outside of clusters
    given:
      member: [{ node: "h:1", role: master, slot_count: 16384 }, { node: "i:1", role: master, slot_count: 16384 }]
      node: [{ node: "h:1", cluster_enabled: 0 }, { node: "i:1", cluster_enabled: 0 }]
      secret: [{ node: "h:1", name: requirepass, is_set: 1 }, { node: "i:1", name: requirepass, is_set: 0 }]
    expect: []
  - name: files of a pair, beside the Sentinel of another master
    given:
      member: [{ node: "h:1", role: master, slot_count: 16384 }, { node: "h:2", role: replica, master: "h:1" }]
      node: [{ node: "h:2", cluster_enabled: 0, origin: predicted }]
      secret:
        - { node: "h:1", name: requirepass, is_set: 1, value_no: 1 }
        - { node: "h:2", name: requirepass, is_set: 0 }
      sentinel_monitor: [{ node: "s:1", master: "h:9" }]
    expect: [{ node: "h:2", severity: warning }]
