# This file lists the causes that involve passwords, users and permissions.
# ACL LOG covers all clients. If the application's user is unknown, the log confirms a cause only if all entries name
# the same user. The ACL LOG of a Sentinel is ignored, because Sentinels have separate users and mostly log failures of
# other Sentinels.

wrong-password:
  title:
    en: A client sends the wrong password
    zh: 有客户端发送了错误的密码
  confirmed_by:
    - sql: |
        SELECT l.node AS node, l.user AS user, l.client_host AS client, l.count AS count,
          CAST(l.age_seconds AS INTEGER) AS ago
        FROM acl_log AS l
        LEFT JOIN acl_user AS u ON u.node = l.node AND u.user = l.user AND u.origin = 'live'
        WHERE l.reason = 'auth' AND l.age_seconds < 600 AND l.user = COALESCE(:user, l.user) AND u.is_on = 1
          AND l.node NOT IN (SELECT node FROM node WHERE role = 'sentinel')
          AND (:error = 'WRONGPASS' OR l.count >= 3)
          AND NOT EXISTS (SELECT 1 FROM acl_log AS o WHERE :user IS NULL AND o.reason = 'auth' AND o.age_seconds < 600
            AND o.user <> l.user)
          AND NOT EXISTS (SELECT 1 FROM acl_user AS v WHERE v.user = u.user AND v.origin = 'live'
            AND v.password_no IS NOT u.password_no AND v.node NOT IN (SELECT node FROM node WHERE role = 'sentinel'))
        ORDER BY l.age_seconds
      source: "{node} ACL LOG"
      text: reason=auth, user "{user}", from {client}, {count:plural(time)}, most recently {ago:duration} ago
  suggested_by:
    - sql: |
        SELECT l.node AS node, l.user AS user, l.client_host AS client, l.count AS count,
          CAST(l.age_seconds AS INTEGER) AS ago
        FROM acl_log AS l
        LEFT JOIN acl_user AS u ON u.node = l.node AND u.user = l.user AND u.origin = 'live'
        WHERE l.reason = 'auth' AND l.age_seconds < 600 AND l.user = COALESCE(:user, l.user) AND u.is_on = 1
          AND l.node NOT IN (SELECT node FROM node WHERE role = 'sentinel')
          AND NOT EXISTS (SELECT 1 FROM acl_log AS o WHERE :user IS NULL AND o.reason = 'auth'
            AND o.age_seconds < l.age_seconds AND o.user <> l.user)
        ORDER BY l.age_seconds
      source: "{node} ACL LOG"
      text: reason=auth, user "{user}", from {client}, {count:plural(time)}, most recently {ago:duration} ago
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
      text: no WRONGPASS errors on {nodes:plural(node)}
  check:
    - text: "Set APP_USER to the application's user name, and try to authenticate with its password. In a URI,
        characters such as @, : and # must be percent-encoded."
      zh: "用应用的用户名（APP_USER）和密码尝试认证。URI 中的 @、: 和 # 等字符必须做百分号编码。"
      cli: --user {APP_USER} --askpass PING
  fix:
    - text: Give the application on {client} the password of the user "{user}". To authenticate as another user, the
        application must also send that user's name.
      zh: 为 {client} 上的应用配置用户 {user} 的密码。如果应用要以其他用户认证，还必须发送该用户名。
    - text: "In a URI, percent-encode characters such as @, : and #."
      zh: "URI 中的 @、: 和 # 等字符要做百分号编码。"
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
          AND c.node NOT IN (SELECT node FROM node WHERE role = 'sentinel')
      source: "{node} ACL LIST"
      text: "user \"{user}\": {state}"
    - sql: |
        SELECT l.node AS node, l.user AS user, l.client_host AS client, l.count AS count,
          CAST(l.age_seconds AS INTEGER) AS ago
        FROM acl_log AS l
        LEFT JOIN acl_user AS u ON u.node = l.node AND u.user = l.user AND u.origin = 'live'
        WHERE l.reason = 'auth' AND l.age_seconds < 600 AND l.user = COALESCE(:user, l.user) AND u.is_on IS NOT 1
          AND l.node NOT IN (SELECT node FROM node WHERE role = 'sentinel')
          AND l.user <> '<secret>' AND l.node IN (SELECT a.node FROM acl_user AS a WHERE a.origin = 'live')
          AND NOT EXISTS (SELECT 1 FROM acl_log AS o WHERE :user IS NULL AND o.reason = 'auth' AND o.age_seconds < 600
            AND o.user <> l.user)
        ORDER BY l.age_seconds
      source: "{node} ACL LOG"
      text: "reason=auth, user \"{user}\", from {client}, {count:plural(time)}, most recently {ago:duration} ago; the
        user is missing or disabled in ACL LIST"
  suggested_by:
    - auth/acl-not-persisted
    - sql: |
        SELECT l.node AS node, l.user AS user, l.client_host AS client, l.count AS count,
          CAST(l.age_seconds AS INTEGER) AS ago
        FROM acl_log AS l
        LEFT JOIN acl_user AS u ON u.node = l.node AND u.user = l.user AND u.origin = 'live'
        WHERE l.reason = 'auth' AND l.age_seconds < 600 AND l.user = COALESCE(:user, l.user) AND u.is_on IS NOT 1
          AND l.node NOT IN (SELECT node FROM node WHERE role = 'sentinel')
          AND l.user <> '<secret>' AND l.node IN (SELECT a.node FROM acl_user AS a WHERE a.origin = 'live')
        ORDER BY l.age_seconds
      source: "{node} ACL LOG"
      text: "reason=auth, user \"{user}\", from {client}, {count:plural(time)}, most recently {ago:duration} ago; the
        user is missing or disabled in ACL LIST"
  unlikely_if:
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        LEFT JOIN acl_user AS u ON u.node = n.node AND u.user = :user AND u.origin = 'live'
        HAVING MIN(n.state = 'answered' AND COALESCE(u.is_on = 1, 0))
      source: ACL LIST
      text: user "{user}" is enabled on {nodes:plural(node)}
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        LEFT JOIN error_stat AS e ON e.node = n.node AND e.error = 'WRONGPASS'
        HAVING MIN(n.state = 'answered' AND COALESCE(n.version_num >= 60200 AND e.node IS NULL AND :error IS NULL, 0))
      source: INFO errorstats
      text: no WRONGPASS errors on {nodes:plural(node)}
  check:
    - text: Check that the user exists on every node. Users are not replicated.
      zh: 确认每个节点上都有该用户。用户不会被复制。
      run: ACL USERS
  remaining_check:
    - text: Run rcdoctor again, and name the application's user with --as-user.
      zh: 重新运行本命令，并用 --as-user 选项给出应用的用户名。
  fix:
    - text: Correct the user name in the application, or create and enable the user "{user}" on every node. Users are
        not replicated, and are lost in a restart unless they are saved to the ACL file or config file.
      zh: "更正应用中的用户名，或在每个节点上创建并启用 {user}。用户不会被复制；\
        未保存到 ACL 文件或配置文件的用户在重启后会丢失。"
  options: [password]

password-as-user:
  title:
    en: A client sends its password as the user name
    zh: 有客户端把密码当作用户名发送
  confirmed_by:
    - sql: |
        SELECT l.node AS node, l.client_host AS client, l.count AS count, CAST(l.age_seconds AS INTEGER) AS ago
        FROM acl_log AS l
        WHERE l.reason = 'auth' AND l.age_seconds < 600 AND l.user = '<secret>' AND :user IS NULL
          AND NOT EXISTS (SELECT 1 FROM acl_log AS o WHERE o.reason = 'auth' AND o.age_seconds < 600
            AND o.user <> l.user)
        ORDER BY l.age_seconds
      source: "{node} ACL LOG"
      text: >-
        reason=auth, {client} sent a password as the user name {count:plural(time)}, most recently {ago:duration} ago
  suggested_by:
    - sql: |
        SELECT l.node AS node, l.client_host AS client, l.count AS count, CAST(l.age_seconds AS INTEGER) AS ago
        FROM acl_log AS l
        WHERE l.reason = 'auth' AND l.age_seconds < 600 AND l.user = '<secret>'
        ORDER BY l.age_seconds
      source: "{node} ACL LOG"
      text: >-
        reason=auth, {client} sent a password as the user name {count:plural(time)}, most recently {ago:duration} ago
  unlikely_if:
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        LEFT JOIN error_stat AS e ON e.node = n.node AND e.error = 'WRONGPASS'
        HAVING MIN(n.state = 'answered' AND COALESCE(n.version_num >= 60200 AND e.node IS NULL AND :error IS NULL, 0))
      source: INFO errorstats
      text: no WRONGPASS errors on {nodes:plural(node)}
  check:
    - text: Check the application's URI. In redis://PASSWORD@HOST, many libraries treat the password as a user name.
      zh: 查看应用的 URI：写成 redis://PASSWORD@HOST 时，很多客户端库会把密码当作用户名。
  fix:
    - text: "Put a colon before the password in the URI: redis://:PASSWORD@HOST. Anyone who can read ACL LOG can see
        this password, so consider changing it."
      zh: 在 URI 的密码前加上冒号：redis://:PASSWORD@HOST。能读取 ACL LOG 的人都能看到这个密码，建议更换。
  options: [password]

no-password:
  title:
    en: The server requires a password, but the application does not send one
    zh: 服务器要求密码，而应用没有发送
  confirmed_by:
    - sql: |
        SELECT e.node AS node, e.count AS count
        FROM error_stat AS e
        -- Discount the NOAUTH errors that rcdoctor itself caused.
        -- Each run without a password causes five errors, and can be recognized by one rejected TIME command.
        LEFT JOIN command_stat AS own ON own.node = e.node AND own.command = 'time'
        WHERE e.error = 'NOAUTH' AND :symptom = 'no-auth' AND e.count > 5 * COALESCE(own.rejected, 0)
        ORDER BY e.count DESC
      source: "{node} INFO errorstats"
      text: "errorstat_NOAUTH:count={count}"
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
      text: no NOAUTH errors on {nodes:plural(node)}
  check:
    - text: Check whether the password is set for all nodes of the client, not only in the URI of the seed.
      zh: 确认密码对客户端连接的所有节点都生效，而不只是写在种子节点的 URI 中。
  fix:
    - text: "Give the application the password. In a cluster client, set the password in the options for all nodes. A
        password in a seed URI may apply only to that seed."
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
          AND v.node NOT IN (SELECT node FROM node WHERE role = 'sentinel')
        WHERE l.reason = 'auth' AND l.age_seconds < 600 AND l.user = COALESCE(:user, l.user)
          AND l.node NOT IN (SELECT node FROM node WHERE role = 'sentinel')
          AND NOT EXISTS (SELECT 1 FROM acl_log AS o WHERE :user IS NULL AND o.reason = 'auth' AND o.age_seconds < 600
            AND o.user <> l.user)
          -- If both nodes reject the client, its password is simply wrong, whether or not the nodes' passwords match.
          AND NOT EXISTS (SELECT 1 FROM acl_log AS o WHERE o.node = v.node AND o.user = l.user AND o.reason = 'auth'
            AND o.age_seconds < 600)
        GROUP BY l.node, l.user
      source: "{node} ACL LOG, ACL LIST"
      text: user "{user}" was rejected {ago:duration} ago, and has different passwords on this node and on {other}
  suggested_by: [auth/acl-users-drift, auth/password-not-persisted]
  unlikely_if:
    - sql: |
        SELECT COUNT(*) AS nodes
        FROM node AS n
        LEFT JOIN authentication AS a ON a.target = n.node AND a.purpose = 'client' AND a.variant = 'running'
        WHERE n.role IS NOT 'sentinel'
        HAVING MIN(a.result IS 'accepted')
      source: ACL LIST
      text: "the default user can authenticate with the same credentials on {nodes:plural(node)}"
  check:
    - text: Try to authenticate to each node with the application's password.
      zh: 用应用的密码逐个向各节点认证。
  fix:
    - text: Set APP_PASSWORD to the application's password, and add it to the user "{user}" on the node where
        authentication failed. Users are not replicated, so check the other nodes too.
      zh: 在拒绝认证的节点上，为用户 {user} 添加应用所用的密码（APP_PASSWORD）。用户不会被复制，因此也要检查其他节点。
      run: ACL SETUSER {user} >{APP_PASSWORD}
    - run: ACL SAVE

password-not-set:
  title:
    en: The application sends a password, but no password is set on the server
    zh: 应用发送了密码，而服务器没有设置密码
  confirmed_by:
    - sql: SELECT node FROM node WHERE seed = 1 AND auth_required = 0 AND :symptom = 'auth-without-password'
      source: "connect to {node}"
      text: no password is required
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
          AND MIN(n.node IN (SELECT o.node FROM command_stat AS o))
      source: INFO commandstats
      text: "no failed AUTH calls on {nodes:plural(node)}"
  check:
    - text: Check whether the application has a password, even an empty one, in its settings.
      zh: 查看应用的配置中是否有密码（空密码也算）。
  fix:
    - text: Remove the password from the application, or set it on the server. A server can lose its password if it
        starts without its config file, or if the password was never saved.
      zh: 从应用中去掉密码，或在服务器上设置密码。如果服务器本应有密码，它可能启动时没有加载配置文件，或者密码从未保存。
  options: [password]

permission-missing:
  title:
    en: The application's ACL user lacks a permission
    zh: 应用的用户缺少权限
  confirmed_by:
    - clients/user-cannot-start
    - sql: |
        WITH refused AS (
          SELECT l.node AS node, l.user AS user, l.reason AS reason, l.object AS object, l.age_seconds AS age
          FROM acl_log AS l
          JOIN node AS n ON n.node = l.node AND n.role IS NOT 'sentinel'
          WHERE l.reason <> 'auth' AND l.age_seconds < 600 AND l.user = COALESCE(:user, l.user) AND (l.user IS NOT
            n.user OR l.object = :command) AND COALESCE(l.object, '') NOT IN ('client|setinfo', 'client|capa', 'psync',
            'sync', 'replconf') AND NOT EXISTS (SELECT 1 FROM acl_user AS u WHERE u.node = l.node AND u.user = l.user
            AND u.origin = 'live' AND l.reason = 'command' AND (u.commands = '+@all' OR ' ' || u.commands || ' ' LIKE
            '% +' || l.object || ' %'))
            -- If the NOPERM error names a command, ignore the ACL LOG entries for other commands.
            AND (:command IS NULL OR :error IS NOT 'NOPERM' OR l.reason <> 'command' OR l.object = :command
              OR l.object LIKE :command || '|%' OR :command LIKE l.object || '|%')
        )
        SELECT r.node AS node, r.user AS user, r.reason AS reason, CAST(r.age AS INTEGER) AS ago,
          COALESCE(' (' || NULLIF(r.object, '') || ')', '') AS object,
          IIF(r.reason = 'command', r.object, NULL) AS refused_command, is_dangerous(r.object) AS dangerous
        FROM refused AS r
        WHERE NOT EXISTS (SELECT 1 FROM refused AS o WHERE o.user <> r.user
          AND (o.object IS :command OR r.object IS NOT :command OR :command IS NULL))
        ORDER BY r.object IS NOT :command, r.age
      source: "{node} ACL LOG"
      text: user "{user}" was denied access to a {reason}{object}, most recently {ago:duration} ago
  suggested_by:
    - clients/rights-missing
    - auth/acl-users-drift
    - sql: |
        SELECT node, user, reason, CAST(age_seconds AS INTEGER) AS ago
        FROM acl_log
        WHERE reason <> 'auth' AND age_seconds < 600 AND :error = 'NOPERM' AND user = COALESCE(:user, user)
          AND node NOT IN (SELECT node FROM node WHERE role = 'sentinel')
        ORDER BY age_seconds
      source: "{node} ACL LOG"
      text: user "{user}" was denied access to a {reason}, most recently {ago:duration} ago
  ruled_out_by:
    - sql: |
        SELECT COUNT(DISTINCT n.node) AS nodes
        FROM node AS n
        LEFT JOIN error_stat AS e ON e.node = n.node AND e.error = 'NOPERM'
        HAVING MIN(n.state = 'answered' AND COALESCE(n.version_num >= 60200 AND e.node IS NULL AND :error IS NULL, 0))
      source: INFO errorstats
      text: no NOPERM errors on {nodes:plural(node)}
  check:
    - text: Check what the server refused, or run rcdoctor again with the options --as-user and --library.
      zh: 查看被拒绝的操作，或加上 --as-user 和 --library 选项重新运行本命令。
      run: ACL LOG
  remaining_check:
    - text: Run rcdoctor again, and name the application's user with --as-user and its client library with --library.
      zh: 重新运行本命令，并用 --as-user 和 --library 选项给出应用的用户和客户端库。
  fix:
    - text: If the application needs this command, allow it on every node.
      zh: 如果应用需要该命令，请在每个节点上授权。
      if: [refused_command, not dangerous]
      on: all.servers
      run: ACL SETUSER {user} +{refused_command}
    - on: all.servers
      run: ACL SAVE
    - text: Grant only the subcommands that cluster clients need.
      zh: 只授权集群客户端需要的子命令。
      if: refused_command = cluster
      on: all.servers
      run: ACL SETUSER {user} +cluster|slots +cluster|nodes +cluster|info +readonly +asking
    - on: all.servers
      run: ACL SAVE
    - text: >-
        Find out why the client sends "{refused_command}". Granting that command would put the server at risk. Remove
        the command from the application, or use a separate user for administration.
      zh: 查明客户端为什么发送 {refused_command}。授权这类命令会给服务器带来风险，请从应用中去掉，或使用单独的管理用户。
      if: [refused_command, dangerous, not refused_command = cluster]
    - text: Set KEY_PATTERN to match the keys that the application needs, and allow them on every node.
      zh: 在每个节点上授权应用所需的键（KEY_PATTERN）。
      if: reason = key
      on: all.servers
      run: ACL SETUSER {user} ~{KEY_PATTERN}
    - on: all.servers
      run: ACL SAVE
    - text: Set CHANNEL_PATTERN to match the channels that the application needs, and allow them on every node.
      zh: 在每个节点上授权应用所需的频道（CHANNEL_PATTERN）。
      if: reason = channel
      on: all.servers
      run: ACL SETUSER {user} &{CHANNEL_PATTERN}
    - on: all.servers
      run: ACL SAVE
    - text: Look up what was refused. Then grant that permission to the application's user on every node, and persist
        the change.
      zh: 查出被拒绝的操作，然后在每个节点上为应用的用户授予相应权限，并持久化该修改。
      if: [not refused_command, not reason = key channel]
      run: ACL LOG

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
    - text: From the application's host, check whether the server replies with DENIED.
      zh: 在应用所在的主机上查看服务器是否返回 DENIED。
      run: PING
  fix:
    - text: Save a password in a file (PASSWORD_FILE), and run this command on the server's host. Then give the password
        to the application. Do not turn protected mode off on a network that others can reach.
      zh: 把密码写入文件 PASSWORD_FILE，在服务器所在主机上设置它，并配置给应用。不要在他人可访问的网络中关闭保护模式。
      rcdoctor: password 127.0.0.1:{node.port} --new-password-file {PASSWORD_FILE}
