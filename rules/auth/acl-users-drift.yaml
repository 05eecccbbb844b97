title: An ACL user differs between nodes
severity: warning
basis: observation
blocks: [promotion]
applies: ">=6.0"
proved_by_files: true
obstacles: [locked_out]
key: [node, user]
subjects: [node]
topics: [NOPERM, EXECABORT, "{user}", script_rejected]
optional: [client, sentinel]
sql: |
  WITH asked AS MATERIALIZED (
    -- Outside a cluster, each master may have its own users, so a server is compared only within its group.
    SELECT c.node AS node, IIF(n.cluster_enabled = 0, COALESCE(u.master, m.master, c.node), '') AS family,
      n.version_num >= 70000 AS is_recent,
      -- Only a cluster and Sentinels send clients to another server on their own.
      n.cluster_enabled IS NOT 0 OR EXISTS (SELECT 1 FROM sentinel AS s) AS redirects
    FROM collection AS c
    JOIN node AS n ON n.node = c.node AND n.state = 'answered' AND n.known_nodes > 1 AND n.role IS NOT 'sentinel'
    LEFT JOIN member AS m ON m.node = c.node
    LEFT JOIN member AS u ON u.node = m.master
    WHERE c.collector = 'ACL LIST' AND c.status = 'ok'
      -- Every server has a default user, so files without any user could not be read completely.
      AND (n.origin IS NOT 'predicted' OR c.node IN (SELECT k.node FROM acl_user AS k))
  ),
  named AS (
    SELECT DISTINCT a.family AS family, u.user AS user
    FROM acl_user AS u JOIN asked AS a ON a.node = u.node WHERE u.origin = 'live'
  ),
  -- rules_no identifies a user's set of ACL rules. The value 0 means that the user does not exist on the node.
  held AS MATERIALIZED (
    SELECT a.*, w.user AS user, COALESCE(u.rules_no, 0) AS rules_no, u.passwords AS passwords,
      u.password_no AS password_no, u.is_on || u.commands || u.keys || COALESCE(u.databases, '') AS access,
      u.is_on || u.commands || u.keys || u.channels || COALESCE(u.databases, '') AS permissions,
      u.is_on || u.keys || COALESCE(u.password_no, '') AS identity
    FROM asked AS a JOIN named AS w ON w.family = a.family
    LEFT JOIN acl_user AS u ON u.node = a.node AND u.user = w.user AND u.origin = 'live'
  ),
  counted AS (
    SELECT h.*, COUNT(*) OVER (PARTITION BY h.family, h.user, h.rules_no) AS alike FROM held AS h
  ),
  compared AS (
    SELECT h.*, FIRST_VALUE(h.alike) OVER w AS nodes, FIRST_VALUE(h.node) OVER w AS example,
      FIRST_VALUE(h.rules_no) OVER w AS usual_rules_no, FIRST_VALUE(h.passwords) OVER w AS usual_passwords,
      h.password_no <> FIRST_VALUE(h.password_no) OVER w AS other_password,
      h.permissions = FIRST_VALUE(h.permissions) OVER w AS same_permissions,
      h.access IS FIRST_VALUE(h.access) OVER w AS same_access,
      -- Redis 6 lists the same command rules in another notation than later versions.
      h.is_recent <> FIRST_VALUE(h.is_recent) OVER w AND h.identity = FIRST_VALUE(h.identity) OVER w AS other_notation
    FROM counted AS h
    -- If two nodes have the same definition of a user, assume that the user should exist on all nodes.
    WINDOW w AS (
      PARTITION BY h.family, h.user ORDER BY h.rules_no <> 0 AND h.alike > 1 DESC, h.alike DESC, h.rules_no DESC, h.node
    )
  ),
  differing AS (
    SELECT h.node AS node, h.user AS user, h.nodes AS nodes, h.example AS example, h.redirects AS redirects,
      h.passwords > h.usual_passwords AS more, h.passwords = h.usual_passwords AND h.other_password AS other_password,
      CASE WHEN h.rules_no = 0 THEN 'missing' WHEN h.usual_rules_no = 0 THEN 'extra'
        -- A user with an extra password on some nodes is probably in the middle of a password rotation.
        WHEN h.same_permissions AND h.passwords * h.usual_passwords > 0 AND h.passwords <> h.usual_passwords
        THEN 'rotating' ELSE 'different' END AS how
    FROM compared AS h
    WHERE h.rules_no <> h.usual_rules_no AND h.other_notation IS NOT 1
      -- Skip the default user if the password is the only difference, because the password rules report that case.
      AND NOT (h.user = 'default' AND IFNULL(h.passwords, 0) < 2 AND h.same_access)
  )
  SELECT d.node AS node, d.user AS user, d.nodes AS nodes, d.example AS example, d.how AS how,
    IIF(d.how <> 'rotating' AND d.redirects
      AND d.user IN (SELECT k.user FROM client AS k WHERE k.own IS NOT 1), 'error', NULL) AS severity,
    IIF(d.how = 'extra' OR d.how = 'rotating' AND d.more, d.node, d.example) AS holder,
    IIF(d.how = 'extra' OR d.how = 'rotating' AND d.more, d.example, d.node) AS other,
    CASE WHEN d.other_password THEN 'password' WHEN d.how = 'rotating' THEN 'rotating' END AS "case"
  FROM differing AS d
message: "The ACL user \"{user}\" {how}"
impact: >-
  Clients of this user may fail with NOPERM or WRONGPASS when a redirect or a failover sends them to a different node.
words:
  how:
    missing: is missing on {node:node}, but exists on {nodes:plural(other node)}
    extra: exists on {node:node}, but is missing on {nodes:plural(other node)}
    rotating: >-
      has a different number of passwords on {node:node} than on {nodes:plural(other node)}, which suggests an
      unfinished password rotation
    different: has different rules on {node:node} than on {nodes:plural(other node)}
explain: |
  ACL users are not propagated across the cluster. ACL SETUSER changes only the node that receives it, not the other
  masters or even the node's own replicas. An application that authenticates to every node then works on most slots and
  fails on some, or works until a failover. The rules are compared as the server stores them, including passwords.
  rcdoctor represents each password by a number and does not store the password itself.
  Since Valkey 9.1, the rules include the databases that a user may select, such as db=2.
  To check manually: run ACL LIST on each node and compare the sorted output.
breaks: [commands]
explains: [auth/acl-not-persisted, auth/logins-refused]
evidence:
  - { source: "{node:node} ACL LIST", text: "user {user} {how}" }
  - { source: "{example:node} ACL LIST", text: "user {user}: identical on {nodes:plural(node)}" }
falsepositives:
  - "The user is being rolled out node by node right now."
  - "The default user differs by its password only (see password-differs-between-nodes)."
references: ["redis/redis#6738", "redis/redis#7144", "redis/redis#9554"]
fix:
  - advice:
      - text: "If the user \"{user}\" is correct on {holder}, copy that user to the nodes that differ. Copying replaces
          the user's permissions and passwords on those nodes."
        if: not how = extra
        shell: >-
          {holder.cli} ACL LIST | awk -v u={user} '$2 == u' | cut -d ' ' -f 3- | (set -f; read -r rules &&
          {other.cli} ACL SETUSER {user} reset $(printf %s "$rules"))
        where: local
        optional: true
      - on: other
        run: ACL SAVE
      - text: If the user "{user}" is needed, create it with the same rules on all other nodes.
        if: how = extra
        run: ACL LIST
      - text: If the user "{user}" should not exist, delete it on all nodes.
        if: how = extra missing
      - if: all.servers
        on: all.servers
        run: ACL DELUSER {user}
        optional: true
      - if: all.servers
        on: all.servers
        run: ACL SAVE
cases:
  rotating:
    blocks: []
    breaks: []
    explains: []
  password:
    title: A user has different passwords on different nodes
    message: "The ACL user \"{user}\" has a different password on {node:node} than on {nodes:plural(other node)}"
    symptom_of: [replication_login]
    fix:
      - advice:
          - text: >-
              Save the correct password of the user "{user}" in a file (PASSWORD_FILE), and add it on every node. The
              old passwords stay valid.
            rcdoctor: password {node} --for {user} --new-password-file {PASSWORD_FILE}
          - text: Once all clients use the correct password, repeat the command with --retire to remove the old
              password.
