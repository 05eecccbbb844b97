# Passwords, users and permissions.
# ACL LOG lists the refusals of all clients. Unless the user is known, it confirms only if all are of one user.

wrong-password:
  title:
    en: The application sends a wrong password
    zh: 应用发送的密码错误
  confirmed_by:
    - sql: |
        SELECT l.node AS node, l.user AS user, l.client_host AS client, l.count AS count,
          CAST(l.age_seconds AS INTEGER) AS ago
        FROM acl_log AS l
        LEFT JOIN acl_user AS u ON u.node = l.node AND u.user = l.user AND u.origin = 'live'
        WHERE l.reason = 'auth' AND l.age_seconds < 600 AND l.user = COALESCE(:user, l.user) AND u.is_on = 1
          AND (:error = 'WRONGPASS' OR l.count >= 3)
          AND NOT EXISTS (SELECT 1 FROM acl_log AS o WHERE :user IS NULL AND o.reason = 'auth' AND o.age_seconds < 600
            AND o.user <> l.user)
          AND NOT EXISTS (SELECT 1 FROM acl_user AS v WHERE v.user = u.user AND v.origin = 'live'
            AND v.password_no IS NOT u.password_no)
        ORDER BY l.age_seconds
      source: "{node} ACL LOG"
      text: "reason=auth, user {user}, from {client}, {count:plural(time)}, last {ago:duration} ago"
  suggested_by:
    - sql: |
        SELECT l.node AS node, l.user AS user, l.client_host AS client, l.count AS count,
          CAST(l.age_seconds AS INTEGER) AS ago
        FROM acl_log AS l
        LEFT JOIN acl_user AS u ON u.node = l.node AND u.user = l.user AND u.origin = 'live'
        WHERE l.reason = 'auth' AND l.age_seconds < 600 AND l.user = COALESCE(:user, l.user) AND u.is_on = 1
          AND NOT EXISTS (SELECT 1 FROM acl_log AS o WHERE :user IS NULL AND o.reason = 'auth'
            AND o.age_seconds < l.age_seconds AND o.user <> l.user)
        ORDER BY l.age_seconds
      source: "{node} ACL LOG"
      text: "reason=auth, user {user}, from {client}, {count:plural(time)}, last {ago:duration} ago"
    - sql: |
        SELECT node, COALESCE(detail, state) AS detail FROM node WHERE state = 'wrong_password'
      source: "connect to {node}"
      text: "{detail}"
    - sql: |
        SELECT e.node AS node, e.count AS count
        FROM error_stat AS e
        JOIN node AS n ON n.node = e.node
        WHERE e.error = 'WRONGPASS'
          AND NOT EXISTS (SELECT 1 FROM acl_log AS l WHERE l.reason = 'auth' AND l.age_seconds < 600)
        ORDER BY e.count DESC
      source: "{node} INFO errorstats"
      text: "errorstat_WRONGPASS:count={count}"
  ruled_out_by:
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        LEFT JOIN error_stat AS e ON e.node = n.node AND e.error = 'WRONGPASS'
        HAVING MIN(n.state = 'answered' AND COALESCE(n.version_num >= 60200 AND e.node IS NULL AND :error IS NULL, 0))
      source: INFO errorstats
      text: "no WRONGPASS since the start on {nodes:plural(node)}"
  check:
    en: |
      Try the user and password of the application. In a URI, characters such as @, : and # must be percent-encoded:
        redis-cli -h HOST -p PORT --user NAME --askpass PING
    zh: |
      用应用的用户名和密码试一下。URI 中的 @、: 和 # 等字符必须做百分号编码：
        redis-cli -h HOST -p PORT --user NAME --askpass PING
  fix:
    en: >-
      Give the application on {client} the password of the user {user}. If it should log in as another user, it must
      send that name, too. In a URI, percent-encode characters such as @, : and #.
    zh: "为 {client} 上的应用配置用户 {user} 的密码。如果它应以其他用户登录，还必须发送用户名。URI 中的 @、: 和 # 等字符要做百分号编码。"
  options: [password]

user-missing:
  title:
    en: The user does not exist on a node, or is disabled
    zh: 用户在某个节点上不存在或已被禁用
  confirmed_by:
    - sql: |
        SELECT c.node AS node, IIF(u.user IS NULL, 'missing', 'off') AS state
        FROM collection AS c
        LEFT JOIN acl_user AS u ON u.node = c.node AND u.user = :user AND u.origin = 'live'
        WHERE c.collector = 'ACL LIST' AND c.status = 'ok' AND :user IS NOT NULL AND u.is_on IS NOT 1
      source: "{node} ACL LIST"
      text: "user {user}: {state}"
    - sql: |
        SELECT l.node AS node, l.user AS user, l.client_host AS client, l.count AS count,
          CAST(l.age_seconds AS INTEGER) AS ago
        FROM acl_log AS l
        LEFT JOIN acl_user AS u ON u.node = l.node AND u.user = l.user AND u.origin = 'live'
        WHERE l.reason = 'auth' AND l.age_seconds < 600 AND l.user = COALESCE(:user, l.user) AND u.is_on IS NOT 1
          AND l.user <> '<secret>' AND l.node IN (SELECT a.node FROM acl_user AS a WHERE a.origin = 'live')
          AND NOT EXISTS (SELECT 1 FROM acl_log AS o WHERE :user IS NULL AND o.reason = 'auth' AND o.age_seconds < 600
            AND o.user <> l.user)
        ORDER BY l.age_seconds
      source: "{node} ACL LOG"
      text: >-
        reason=auth, user {user}, from {client}, {count:plural(time)}, last {ago:duration} ago; ACL LIST has no such
        user that is on
  suggested_by:
    - auth/acl-not-persisted
    - sql: |
        SELECT l.node AS node, l.user AS user, l.client_host AS client, l.count AS count,
          CAST(l.age_seconds AS INTEGER) AS ago
        FROM acl_log AS l
        LEFT JOIN acl_user AS u ON u.node = l.node AND u.user = l.user AND u.origin = 'live'
        WHERE l.reason = 'auth' AND l.age_seconds < 600 AND l.user = COALESCE(:user, l.user) AND u.is_on IS NOT 1
          AND l.user <> '<secret>' AND l.node IN (SELECT a.node FROM acl_user AS a WHERE a.origin = 'live')
        ORDER BY l.age_seconds
      source: "{node} ACL LOG"
      text: >-
        reason=auth, user {user}, from {client}, {count:plural(time)}, last {ago:duration} ago; ACL LIST has no such
        user that is on
  unlikely_if:
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        LEFT JOIN acl_user AS u ON u.node = n.node AND u.user = :user AND u.origin = 'live'
        HAVING MIN(n.state = 'answered' AND COALESCE(u.is_on = 1, 0))
      source: ACL LIST
      text: "user {user} is on on {nodes:plural(node)}"
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        LEFT JOIN error_stat AS e ON e.node = n.node AND e.error = 'WRONGPASS'
        HAVING MIN(n.state = 'answered' AND COALESCE(n.version_num >= 60200 AND e.node IS NULL AND :error IS NULL, 0))
      source: INFO errorstats
      text: "no WRONGPASS since the start on {nodes:plural(node)}"
  check:
    en: |
      Each node has its own users. Compare them:
        redis-cli -u redis://{node} ACL USERS
    zh: |
      每个节点都有自己的用户，请逐一比较：
        redis-cli -u redis://{node} ACL USERS
  remaining_check:
    en: Add --as-user NAME to this command, with the user of the application.
    zh: 给本命令加上 --as-user NAME，填入应用的用户。
  fix:
    en: >-
      Correct the user name in the application, or create and enable {user} on every node. Users are not replicated, and
      one that is not saved (ACL SAVE or CONFIG REWRITE) is lost in a restart.
    zh: "更正应用中的用户名，或在每个节点上创建并启用 {user}。用户不会被复制；未保存（ACL SAVE 或 CONFIG REWRITE）的用户在重启后会丢失。"
  options: [password]

password-as-user:
  title:
    en: The application sends its password as the user name
    zh: 应用把密码当作用户名发送
  confirmed_by:
    - sql: |
        SELECT l.node AS node, l.client_host AS client, l.count AS count, CAST(l.age_seconds AS INTEGER) AS ago
        FROM acl_log AS l
        WHERE l.reason = 'auth' AND l.age_seconds < 600 AND l.user = '<secret>' AND :user IS NULL
          AND NOT EXISTS (SELECT 1 FROM acl_log AS o WHERE o.reason = 'auth' AND o.age_seconds < 600
            AND o.user <> l.user)
        ORDER BY l.age_seconds
      source: "{node} ACL LOG"
      text: "reason=auth, a password as user name, from {client}, {count:plural(time)}, last {ago:duration} ago"
  suggested_by:
    - sql: |
        SELECT l.node AS node, l.client_host AS client, l.count AS count, CAST(l.age_seconds AS INTEGER) AS ago
        FROM acl_log AS l
        WHERE l.reason = 'auth' AND l.age_seconds < 600 AND l.user = '<secret>'
        ORDER BY l.age_seconds
      source: "{node} ACL LOG"
      text: "reason=auth, a password as user name, from {client}, {count:plural(time)}, last {ago:duration} ago"
  unlikely_if:
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        LEFT JOIN error_stat AS e ON e.node = n.node AND e.error = 'WRONGPASS'
        HAVING MIN(n.state = 'answered' AND COALESCE(n.version_num >= 60200 AND e.node IS NULL AND :error IS NULL, 0))
      source: INFO errorstats
      text: "no WRONGPASS since the start on {nodes:plural(node)}"
  check:
    en: "Look at the application's URI: in redis://PASSWORD@HOST, many libraries take the password for a user name."
    zh: "查看应用的 URI：写成 redis://PASSWORD@HOST 时，很多客户端库会把密码当作用户名。"
  fix:
    en: >-
      Put a colon before the password in the URI: redis://:PASSWORD@HOST. Whoever may read ACL LOG has seen this
      password, so consider changing it.
    zh: "在 URI 的密码前加上冒号：redis://:PASSWORD@HOST。能读取 ACL LOG 的人都能看到这个密码，建议更换。"
  options: [password]

no-password:
  title:
    en: The server requires a password, and the application sends none
    zh: 服务器要求密码，而应用没有发送
  suggested_by:
    - sql: |
        SELECT e.node AS node, e.count AS count
        FROM error_stat AS e
        JOIN node AS n ON n.node = e.node
        WHERE e.error = 'NOAUTH'
        ORDER BY e.count DESC
      source: "{node} INFO errorstats"
      text: "errorstat_NOAUTH:count={count}"
    - sql: |
        SELECT node, COALESCE(detail, state) AS detail FROM node WHERE state = 'no_password'
      source: "connect to {node}"
      text: "{detail}"
  ruled_out_by:
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        HAVING MIN(n.state = 'answered' AND COALESCE(n.auth_required = 0, 0))
      source: connect
      text: "no password is required on {nodes:plural(node)}"
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        LEFT JOIN error_stat AS e ON e.node = n.node AND e.error = 'NOAUTH'
        HAVING MIN(n.state = 'answered' AND COALESCE(n.version_num >= 60200 AND e.node IS NULL AND :error IS NULL, 0))
      source: INFO errorstats
      text: "no NOAUTH since the start on {nodes:plural(node)}"
  check:
    en: See whether the password is set for all nodes of the client, not only in the URI of the seed.
    zh: 确认密码对客户端连接的所有节点都生效，而不只是写在种子节点的 URI 中。
  fix:
    en: >-
      Give the application the password. In a cluster client, set it in the options for all nodes: a password in the URI
      of a seed may be used for that seed alone.
    zh: 为应用配置密码。集群客户端要在对所有节点生效的选项中设置：种子节点 URI 中的密码可能只用于该节点。
  options: [password]

password-differs:
  title:
    en: The nodes have different passwords
    zh: 各节点的密码不一致
  confirmed_by:
    - auth/secret-changed
    - auth/password-differs-between-nodes
    - auth/password-not-on-every-node
    - sql: |
        SELECT l.node AS node, l.user AS user, MIN(v.node) AS other, CAST(MIN(l.age_seconds) AS INTEGER) AS ago
        FROM acl_log AS l
        JOIN acl_user AS u ON u.node = l.node AND u.user = l.user AND u.origin = 'live' AND u.is_on = 1
        JOIN acl_user AS v ON v.user = u.user AND v.origin = 'live' AND v.password_no IS NOT u.password_no
        WHERE l.reason = 'auth' AND l.age_seconds < 600 AND l.user = COALESCE(:user, l.user)
          AND NOT EXISTS (SELECT 1 FROM acl_log AS o WHERE :user IS NULL AND o.reason = 'auth' AND o.age_seconds < 600
            AND o.user <> l.user)
          -- A client that both nodes refuse has neither password.
          AND NOT EXISTS (SELECT 1 FROM acl_log AS o WHERE o.node = v.node AND o.user = l.user AND o.reason = 'auth'
            AND o.age_seconds < 600)
        GROUP BY l.node, l.user
      source: "{node} ACL LOG, ACL LIST"
      text: "user {user} was refused {ago:duration} ago, and has other passwords there than on {other}"
  suggested_by: [auth/acl-users-drift, auth/password-not-persisted]
  unlikely_if:
    - sql: |
        SELECT COUNT(*) AS nodes
        FROM node AS n
        LEFT JOIN secret AS s ON s.node = n.node AND s.name = 'requirepass' AND s.origin IS NULL
        HAVING MIN(s.node IS NOT NULL) AND COUNT(DISTINCT COALESCE(s.value_no, -1)) = 1
      source: CONFIG GET
      text: "requirepass is the same on {nodes:plural(node)}"
  check:
    en: Log in to each node with the password of the application.
    zh: 用应用的密码逐个登录各节点。
  fix:
    en: >-
      Give the user {user} the password of the application on every node, with ACL SETUSER, and persist it with ACL SAVE
      or CONFIG REWRITE. Users are not replicated.
    zh: "在每个节点上用 ACL SETUSER 为用户 {user} 设置应用所用的密码，并用 ACL SAVE 或 CONFIG REWRITE 保存。用户不会被复制。"

password-not-set:
  title:
    en: The application sends a password, and the server has none
    zh: 应用发送了密码，而服务器没有设置密码
  suggested_by:
    - sql: |
        SELECT s.node AS node, s.failed AS failed
        FROM command_stat AS s
        JOIN node AS n ON n.node = s.node
        WHERE s.command = 'auth' AND s.failed > 0 AND n.auth_required = 0
      source: "{node} INFO commandstats"
      text: "AUTH failed {failed:plural(time)}, and no password is required"
  ruled_out_by:
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        HAVING MIN(n.state = 'answered' AND COALESCE(n.auth_required = 1, 0))
      source: connect
      text: "a password is required on {nodes:plural(node)}"
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        LEFT JOIN command_stat AS s ON s.node = n.node AND s.command = 'auth'
        HAVING MIN(n.state = 'answered' AND COALESCE(n.version_num >= 60200 AND COALESCE(s.failed, 0) = 0, 0))
      source: INFO commandstats
      text: "AUTH has never failed on {nodes:plural(node)}"
  check:
    en: See whether the application has a password, even an empty one, in its settings.
    zh: 查看应用的配置中是否有密码（空密码也算）。
  fix:
    en: >-
      Remove the password from the application, or set it on the server. If the server should have one, it may have been
      started without its config file, or the password was never saved.
    zh: 从应用中去掉密码，或在服务器上设置密码。如果服务器本应有密码，它可能启动时没有加载配置文件，或者密码从未保存。
  options: [password]

permission-missing:
  title:
    en: The user of the application lacks a permission
    zh: 应用的用户缺少权限
  confirmed_by:
    - clients/user-cannot-start
    - sql: |
        WITH refused AS (
          SELECT l.node AS node, l.user AS user, l.reason AS reason, l.object AS object, l.age_seconds AS age
          FROM acl_log AS l
          JOIN node AS n ON n.node = l.node
          WHERE l.reason <> 'auth' AND l.age_seconds < 600 AND l.user = COALESCE(:user, l.user) AND (l.user IS NOT
            n.user OR l.object = :command) AND COALESCE(l.object, '') NOT IN ('client|setinfo', 'client|capa', 'psync',
            'sync', 'replconf') AND NOT EXISTS (SELECT 1 FROM acl_user AS u WHERE u.node = l.node AND u.user = l.user
            AND u.origin = 'live' AND l.reason = 'command' AND (u.commands = '+@all' OR ' ' || u.commands || ' ' LIKE
            '% +' || l.object || ' %'))
        )
        SELECT r.node AS node, r.user AS user, r.reason AS reason, CAST(r.age AS INTEGER) AS ago,
          COALESCE(' (' || NULLIF(r.object, '') || ')', '') AS object,
          CASE r.reason WHEN 'command' THEN '+' || r.object WHEN 'key' THEN '~PATTERN' ELSE '&PATTERN' END AS grant
        FROM refused AS r
        WHERE NOT EXISTS (SELECT 1 FROM refused AS o WHERE o.user <> r.user
          AND (o.object IS :command OR r.object IS NOT :command OR :command IS NULL))
        ORDER BY r.object IS NOT :command, r.age
      source: "{node} ACL LOG"
      text: "user {user} was refused a {reason}{object}, last {ago:duration} ago"
  suggested_by:
    - clients/rights-missing
    - auth/acl-users-drift
    - sql: |
        SELECT node, user, reason, CAST(age_seconds AS INTEGER) AS ago
        FROM acl_log
        WHERE reason <> 'auth' AND age_seconds < 600 AND :error = 'NOPERM' AND user = COALESCE(:user, user)
        ORDER BY age_seconds
      source: "{node} ACL LOG"
      text: "user {user} was refused a {reason}, last {ago:duration} ago"
  ruled_out_by:
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        LEFT JOIN error_stat AS e ON e.node = n.node AND e.error = 'NOPERM'
        HAVING MIN(n.state = 'answered' AND COALESCE(n.version_num >= 60200 AND e.node IS NULL AND :error IS NULL, 0))
      source: INFO errorstats
      text: "no NOPERM since the start on {nodes:plural(node)}"
  check:
    en: |
      See what was refused, or add --as-user NAME --library NAME to this command:
        redis-cli -u redis://{node} ACL LOG
    zh: |
      查看被拒绝的操作，或在本命令后加上 --as-user NAME --library NAME：
        redis-cli -u redis://{node} ACL LOG
  remaining_check:
    en: Add --as-user NAME --library NAME to this command, with the user and the library of the application.
    zh: 给本命令加上 --as-user NAME --library NAME，填入应用的用户和客户端库。
  fix:
    en: |
      Grant it as shown here on every node, and persist it with ACL SAVE or CONFIG REWRITE:
        redis-cli -u redis://{node} ACL SETUSER {user} '{grant}'
    zh: |
      在每个节点上授权，并用 ACL SAVE 或 CONFIG REWRITE 保存：
        redis-cli -u redis://{node} ACL SETUSER {user} '{grant}'

protected-mode:
  title:
    en: The server is in protected mode, and accepts only local clients
    zh: 服务器处于保护模式，只接受本机客户端
  confirmed_by:
    - auth/protected-mode-denied
    - sql: |
        SELECT node, COALESCE(detail, state) AS detail FROM node WHERE state = 'protected'
      source: "connect to {node}"
      text: "{detail}"
  ruled_out_by:
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        LEFT JOIN config AS c ON c.node = n.node AND c.name = 'protected-mode' AND c.origin = 'live'
        HAVING MIN(n.state = 'answered' AND COALESCE(c.value = 'no', 0))
      source: CONFIG GET
      text: "protected-mode no on {nodes:plural(node)}"
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        HAVING MIN(n.state = 'answered' AND COALESCE(n.auth_required = 1, 0))
      source: connect
      text: "a password is required on {nodes:plural(node)}"
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        LEFT JOIN info AS i ON i.node = n.node AND i.field = 'rejected_connections'
        HAVING MIN(n.state = 'answered' AND COALESCE(i.value = '0', 0))
      source: INFO
      text: "rejected_connections:0 on {nodes:plural(node)}"
  check:
    en: |
      Run this where the application runs:
        redis-cli -u redis://{node} PING
    zh: |
      在应用所在的机器上执行：
        redis-cli -u redis://{node} PING
  fix:
    en: >-
      Set a password on the server (masterauth first, then requirepass), and give it to the application. Do not turn
      protected mode off on a network that others can reach.
    zh: 在服务器上设置密码（先 masterauth，再 requirepass），并配置给应用。不要在他人可访问的网络中关闭保护模式。
