title: A node would fail to authenticate to a new master
severity: warning
fix_kind: repair
harm: later
applies: ">=3.0"
proved_by_files: true
key: [node]
subjects: [node, target]
optional: [password_check]
sql: |
  WITH target AS MATERIALIZED (
    SELECT m.node AS node, COALESCE(n.auth_required, p.is_set) AS required, p.value_no AS value_no
    FROM member AS m
    JOIN secret AS p ON p.origin IS NULL AND p.node = m.node AND p.name = 'requirepass'
    LEFT JOIN node AS n ON n.node = m.node
  ),
  sender AS MATERIALIZED (
    SELECT m.node AS node, a.is_set AS sends, a.value_no AS value_no, l.master AS lost_master
    FROM member AS m
    JOIN secret AS a ON a.origin IS NULL AND a.node = m.node AND a.name = 'masterauth'
    LEFT JOIN replica_link AS l ON l.node = m.node AND l.status = 'down'
    LEFT JOIN config AS c ON c.origin = 'live' AND c.node = m.node AND c.name = 'masteruser' AND c.value <> ''
    WHERE c.node IS NULL
  ),
  password AS MATERIALIZED (SELECT DISTINCT t.required AS required, t.value_no AS value_no FROM target AS t),
  checked AS MATERIALIZED (
    SELECT k.node AS node, k.value_no AS value_no, k.accepted AS accepted
    FROM password_check AS k WHERE k.user = 'default'
  ),
  -- The order is forced: the few distinct passwords first, single nodes only for one that does not match.
  refusal AS MATERIALIZED (
    SELECT s.sends AS sends, s.value_no AS value_no, t.node AS target
    FROM (SELECT DISTINCT o.sends AS sends, o.value_no AS value_no FROM sender AS o) AS s
    CROSS JOIN password AS p ON p.required <> s.sends OR p.value_no <> s.value_no
    CROSS JOIN target AS t ON t.required IS p.required AND t.value_no IS p.value_no
    -- The hashes in ACL LIST count for more than requirepass.
    EXCEPT SELECT 1, k.value_no, k.node FROM checked AS k
    UNION SELECT 1, k.value_no, k.node FROM checked AS k JOIN target AS t ON t.node = k.node WHERE k.accepted = 0
  )
  SELECT s.node AS node, COUNT(*) AS targets, MIN(r.target) AS target
  FROM sender AS s
  JOIN refusal AS r ON r.sends = s.sends AND r.value_no IS s.value_no
    AND r.target <> s.node AND r.target IS NOT s.lost_master
  GROUP BY s.node
message: >-
  {node:node} would fail to replicate from {target:node}, because its masterauth does not match that node's password
impact: "Nothing is failing yet. The node will stop replicating after the next failover or restart."
explain: |
  masterauth is the password that a node sends when it connects to its master. An established replication link is not
  affected by password changes. A wrong or missing masterauth therefore goes unnoticed until a link breaks, a replica
  restarts or a failover makes another node the master. In a cluster any node may become a replica, masters included: an
  old master that rejoins after a failover becomes a replica of the node that replaced it. Each node needs a masterauth
  that works on every other node. A node without a password rejects AUTH, so masterauth breaks replication if the other
  nodes have no requirepass.
  To check manually: compare CONFIG GET masterauth on each node with CONFIG GET requirepass on all others.
symptom_of: [saved_passwords]
explains: [auth/password-not-persisted]
evidence:
  - { node: node, config: masterauth }
  - { node: target, config: requirepass }
falsepositives:
  - "A node with a masteruser authenticates as that ACL user, so requirepass does not apply."
  - "The link to the current master is already down. See masterauth-missing and masterauth-wrong."
  - "The default user's password was set with ACL SETUSER, so requirepass is empty although a password is required."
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
tests:
  - name: masters got a password, nobody has a masterauth, the links are still up
    given:
      member: [{ node: "h:9001", role: master }, { node: "h:9002", role: master }, { node: "h:9004", role: replica }]
      replica_link: [{ node: "h:9004", master: "h:9001", status: up }]
      secret:
        - { node: "h:9001", name: requirepass, is_set: 1, value_no: 1 }
        - { node: "h:9001", name: masterauth, is_set: 0 }
        - { node: "h:9002", name: requirepass, is_set: 1, value_no: 1 }
        - { node: "h:9002", name: masterauth, is_set: 0 }
        - { node: "h:9004", name: requirepass, is_set: 0 }
        - { node: "h:9004", name: masterauth, is_set: 0 }
    expect:
      - { node: "h:9001", targets: 1, target: "h:9002" }
      - { node: "h:9002", targets: 1, target: "h:9001" }
      - { node: "h:9004", targets: 2, target: "h:9001" }
  - name: one node was given another password
    given:
      member: [{ node: "h:9001" }, { node: "h:9002" }]
      secret:
        - { node: "h:9001", name: requirepass, is_set: 1, value_no: 1 }
        - { node: "h:9001", name: masterauth, is_set: 1, value_no: 1 }
        - { node: "h:9002", name: requirepass, is_set: 1, value_no: 2 }
        - { node: "h:9002", name: masterauth, is_set: 1, value_no: 1 }
    expect: [{ node: "h:9001", targets: 1, target: "h:9002" }]
  - name: a masterauth is refused by a node without a password
    given:
      member: [{ node: "h:9001" }, { node: "h:9002" }]
      secret:
        - { node: "h:9001", name: requirepass, is_set: 0 }
        - { node: "h:9001", name: masterauth, is_set: 0 }
        - { node: "h:9002", name: requirepass, is_set: 0 }
        - { node: "h:9002", name: masterauth, is_set: 1, value_no: 1 }
    expect: [{ node: "h:9002", targets: 1, target: "h:9001" }]
  - name: the link to its only other node is down already
    given:
      member: [{ node: "h:9001" }, { node: "h:9004" }]
      replica_link:
        - { node: "h:9004", master: "h:9001", status: down }
        - { node: "h:9001", master: "h:9004", status: up }
      secret:
        - { node: "h:9001", name: requirepass, is_set: 1, value_no: 1 }
        - { node: "h:9001", name: masterauth, is_set: 0 }
        - { node: "h:9004", name: requirepass, is_set: 1, value_no: 1 }
        - { node: "h:9004", name: masterauth, is_set: 0 }
    expect: [{ node: "h:9001", targets: 1, target: "h:9004" }]
  - name: all passwords are equal
    given:
      member: [{ node: "h:9001" }, { node: "h:9002" }]
      node:
        - { node: "h:9001", auth_required: 1 }
        - { node: "h:9002", auth_required: 1 }
        - { node: "h:9003", auth_required: 0 }
      secret:
        - { node: "h:9001", name: requirepass, is_set: 1, value_no: 1 }
        - { node: "h:9001", name: masterauth, is_set: 1, value_no: 1 }
        - { node: "h:9001", name: tls-key-file-pass, is_set: 1, value_no: 8 }
        - { node: "h:9002", name: requirepass, is_set: 1, value_no: 1 }
        - { node: "h:9002", name: masterauth, is_set: 1, value_no: 1 }
        - { node: "h:9009", name: requirepass, is_set: 1, value_no: 9 }
        - { node: "h:9009", name: masterauth, is_set: 1, value_no: 9 }
    expect: []
  - name: a node whose own password differs from its masterauth need not authenticate to itself
    given:
      member: [{ node: "h:9001" }, { node: "h:9002" }]
      secret:
        - { node: "h:9001", name: requirepass, is_set: 1, value_no: 1 }
        - { node: "h:9001", name: masterauth, is_set: 1, value_no: 2 }
        - { node: "h:9002", name: requirepass, is_set: 1, value_no: 2 }
        - { node: "h:9002", name: masterauth, is_set: 1, value_no: 1 }
    expect: []
  - name: the passwords come from ACL, requirepass is empty everywhere
    given:
      member: [{ node: "h:9001" }, { node: "h:9002" }]
      node: [{ node: "h:9001", auth_required: 1 }, { node: "h:9002", auth_required: 1 }]
      secret:
        - { node: "h:9001", name: requirepass, is_set: 0 }
        - { node: "h:9001", name: masterauth, is_set: 1, value_no: 1 }
        - { node: "h:9002", name: requirepass, is_set: 0 }
        - { node: "h:9002", name: masterauth, is_set: 1, value_no: 1 }
    expect: []
  - name: the nodes authenticate as a user of their own
    given:
      member: [{ node: "h:9001" }, { node: "h:9002" }]
      secret:
        - { node: "h:9001", name: requirepass, is_set: 1, value_no: 1 }
        - { node: "h:9001", name: masterauth, is_set: 1, value_no: 2 }
        - { node: "h:9002", name: requirepass, is_set: 1, value_no: 1 }
        - { node: "h:9002", name: masterauth, is_set: 1, value_no: 2 }
      config:
        - { node: "h:9001", name: masteruser, value: repl, origin: live }
        - { node: "h:9002", name: masteruser, value: repl, origin: live }
    expect: []
  - name: ACL SETUSER has replaced the requirepass, and one node still sends it
    given:
      member: [{ node: a }, { node: b }]
      secret:
        - { node: a, name: requirepass, is_set: 1, value_no: 1 }
        - { node: b, name: requirepass, is_set: 1, value_no: 1 }
        - { node: a, name: masterauth, is_set: 1, value_no: 2 }
        - { node: b, name: masterauth, is_set: 1, value_no: 1 }
      password_check:
        - { node: a, user: default, value_no: 1, accepted: 0 }
        - { node: b, user: default, value_no: 2, accepted: 1 }
        - { node: b, user: other, value_no: 2, accepted: 0 }
        - { node: no-member, user: default, value_no: 2, accepted: 0 }
    expect: [{ node: b, target: a }]
