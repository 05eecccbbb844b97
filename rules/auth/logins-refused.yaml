title: A client or replica has wrong or missing credentials
severity: error
basis: observation
client_effect: logins_fail
blocks: [promotion]
key: [node, why]
subjects: [node]
confirm: 2s
optional: [replica_link]
sql: |
  WITH refused AS (
    SELECT r.node AS node,
      TOTAL(r.difference * (r.name = 'errorstat_NOAUTH')) AS without,
      TOTAL(r.difference * (r.name = 'errorstat_WRONGPASS')) AS wrong,
      TOTAL(r.difference * (r.name = 'cmdrejected_replconf')) AS handshakes,
      TOTAL(r.difference * (r.name GLOB 'cmdrejected_*')) AS rejected,
      -- These commands usually come from replicas, Sentinels or monitoring tools rather than from applications.
      TOTAL(r.difference * (r.name GLOB 'cmdrejected_*' AND SUBSTR(r.name, 13) IN (
        'ping', 'info', 'role', 'replconf', 'psync', 'sync', 'publish', 'subscribe', 'cluster|nodes', 'cluster|info',
        'cluster|myid', 'cluster', 'config|get', 'config', 'time',
        -- Some libraries send these before AUTH, and ignore the errors.
        'client', 'client|setinfo', 'client|setname'))) AS others
    FROM rate AS r
    WHERE r.window_ms >= 1000
    GROUP BY r.node
    HAVING MAX(r.name GLOB 'cmd*')
  )
  -- Replicas send REPLCONF when they connect, so rejected REPLCONF calls reveal a replica that cannot authenticate.
  SELECT f.node AS node, 'replica' AS "case", IIF(f.wrong > 0, 'wrong_masterauth', 'no_masterauth') AS why
  FROM refused AS f
  WHERE f.handshakes > 0 AND f.without >= f.handshakes
    AND NOT EXISTS (SELECT 1 FROM replica_link AS l WHERE l.master = f.node AND l.status = 'down')
  UNION ALL
  SELECT f.node, NULL, IIF(f.wrong - f.handshakes / 2 >= 2, 'wrong_login', 'no_password')
  FROM refused AS f
  -- The NOAUTH counter and the rejected-command counter are read at different times, so trust the lower one.
  WHERE MAX(f.wrong - f.handshakes / 2, MIN(f.without, f.rejected) - f.others) >= 3 + f.handshakes / 4
message: "A client cannot authenticate to {node:node}"
cause: "{why}"
impact: "The client cannot run commands that require authentication. If you do not recognize the client, someone may be
  guessing passwords."
words:
  why:
    wrong_masterauth: the replica's masterauth is probably wrong
    no_masterauth: the replica has no masterauth
    wrong_login: the user name or password is wrong
    no_password: the client sends no password
    lost_user: the user does not exist. If it was never persisted, it was lost in the last restart
    no_user: the user does not exist
    disabled_user: the user is disabled
    password_as_user: "the client sends a password as the user name. In a URL, the password must follow a colon"
    wrong_password: the password is wrong
    differs: the user has a different password on another node
  difference:
    none: ""
    reconnected: ". The client authenticated earlier, but not after reconnecting"
    required_only_here: ". This node requires a password, unlike other nodes of the cluster"
    accepted_elsewhere: ". Other nodes of the cluster accept this client's credentials"
    no_user_name: ". Other clients also send a user name, so this client may need one"
explain: |
  Usually one instance of an application missed a password change, or its user exists on some nodes only, or was created
  with ACL SETUSER and never saved. If you do not recognize the host, someone may be guessing passwords. The error
  counters also count clients that send no password. Only replicas send REPLCONF, so rejected REPLCONF calls reveal a
  replica that INFO replication does not list. ACL LOG (6.0+) and a capture identify the client.
  To check manually: compare two readings of INFO errorstats and INFO commandstats, and read ACL LOG.
breaks: [sessions]
evidence: [{ node: node, info: errorstat_NOAUTH }, { node: node, info: errorstat_WRONGPASS }]
falsepositives:
  - "A scanner that tries passwords on an exposed port."
  - "A few typos, or failures that are more than an hour old."
  - "A health check that only sends PING, or a client whose first command comes before its AUTH."
  - "A listed replica with a wrong masterauth (see replication/masterauth-wrong)."
references:
  - "https://redis.io/docs/latest/commands/auth/"
  - "https://redis.io/docs/latest/commands/acl-log/"
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/security/"
fix:
  - advice:
      - text: Find the client in the ACL log, and correct its user name or password.
        if: why = wrong_login
        run: ACL LOG 20
      - text: >-
          Identify the client by capturing traffic as root on the server's host. Then give the client the password.
        if: why = no_password
      - if: not in container
        rcdoctor: scan {node} --capture 5s
cases:
  # A scan reads the counters only milliseconds apart. This case requests the second check, which takes two seconds.
  unmeasured:
    title: A server has rejected many requests that had no password
    severity: notice
    basis: observation
    client_effect: none
    blocks: []
    breaks: []
    confirm: 2s
    sql: |
      SELECT c.node AS node, 'no_password' AS why, c.total AS total
      FROM counter AS c
      WHERE c.name = 'errorstat_NOAUTH' AND c.total >= 50 AND c.increase IS NOT NULL AND c.trend <> 'unmeasured'
        AND NOT EXISTS (SELECT 1 FROM rate AS r WHERE r.node = c.node AND r.window_ms >= 1000)
        AND EXISTS (SELECT 1 FROM command_stat AS s
          WHERE s.node = c.node AND s.rejected >= 10
            AND s.command NOT IN ('ping', 'info', 'replconf', 'psync', 'sync'))
    message: "{node:node} has rejected {total:plural(request)} with NOAUTH since its start"
    impact: "A client may still be unable to run commands."
  acl_log:
    blocks: []
    title: A client repeatedly fails to authenticate
    severity: warning
    basis: observation
    key: [node, client]
    subjects: { node: node, client: client }
    topics: [WRONGPASS, NOAUTH, "{user}"]
    confirm: 2s
    sql: |
      WITH locked_out AS MATERIALIZED (
        SELECT k.master AS master, n.host AS host FROM replica_link AS k JOIN node AS n ON n.node = k.node
        WHERE k.status = 'down'
      ),
      failed AS (
        SELECT l.node AS node, l.client_host AS client, SUM(l.count) AS failures, MIN(l.user) AS user,
          MIN(l.age_seconds) AS age, MAX(u.is_on) AS is_on,
          MIN(a.node) IS NOT NULL AND MAX(u.user) IS NULL AND MIN(l.user) IS NOT '<secret>'
            -- A name with a line break or a space is the client's mistake.
            AND MIN(l.user) NOT GLOB '*[^!-~]' AND MIN(l.user) NOT GLOB '* *' AS is_missing
        FROM acl_log AS l
        LEFT JOIN collection AS a ON a.node = l.node AND a.collector = 'ACL LIST' AND a.status = 'ok'
        LEFT JOIN acl_user AS u ON u.node = l.node AND u.user = l.user AND u.origin = 'live'
        WHERE l.reason = 'auth' AND l.age_seconds < 3600
          AND NOT EXISTS (SELECT 1 FROM locked_out AS o WHERE o.master = l.node AND o.host = l.client_host)
        GROUP BY l.node, l.client_host
        -- A person mistypes a password only a few times, so many failures suggest an application with an old password.
        HAVING SUM(l.count) >= CASE MAX(u.is_on) WHEN 0 THEN 10 ELSE 20 END
      )
      SELECT f.node AS node, f.client AS client, f.failures AS failures, f.user AS user,
        CAST(f.age AS INTEGER) AS age_seconds,
        CASE WHEN p.node IS NULL THEN 'error' WHEN f.age > 300 OR p.ended_by = 'client' THEN 'notice' END AS severity,
        is_loopback(f.client) OR f.client IN (SELECT o.host FROM node AS o
          UNION SELECT c.host FROM client AS c WHERE c.kind = 'replica' OR c.sentinel IS NOT NULL) AS is_member,
        CASE WHEN f.is_missing THEN IIF(n.uptime_seconds < 86400, 'lost_user', 'no_user')
          WHEN f.user = '<secret>' THEN 'password_as_user'
          WHEN f.is_on = 0 THEN 'disabled_user' ELSE 'wrong_password' END AS why,
        IIF(f.is_missing, f.node, NULL) AS without, IIF(f.is_missing, n.uptime_seconds, NULL) AS uptime_seconds,
        IIF(f.is_on = 0, f.node, NULL) AS off_on, IIF(f.is_missing OR f.is_on = 0, NULL, f.node) AS strict,
        CAST(f.age AS INTEGER) AS last_seconds, p.ended_by = 'client' OR f.age > 300 AS is_over
      FROM failed AS f
      LEFT JOIN node AS n ON n.node = f.node
      LEFT JOIN past_failure AS p ON (p.node, p.name, p.client) = (f.node, 'auth', f.client)
      WHERE p.ended_by IS NOT 'member'
    message: >-
      The client {client} failed to authenticate to {node:node} as user "{user}" (last attempt {age_seconds:duration}
      ago): {why}
    impact: "{failures:number} attempts failed. Either a client is locked out, or someone is guessing passwords."
    evidence:
      - { source: "{node:node} ACL LOG", text: "reason=auth, user {user}, {failures:number} times from {client}" }
      - { source: "{without:node} ACL LIST", text: "without {user}" }
      - { source: "{without:node} INFO server", text: "started {uptime_seconds:duration} ago" }
    fix:
      - advice:
          - text: If you don't recognize {client}, block it in the firewall, and skip the remaining steps.
            if: not is_member
          - text: >-
              Recreate the user. Replace USER_PASSWORD with the user's password, and KEY_PATTERN with a pattern for the
              user's keys. Grant the same commands and channels as the user had before.
            if: without
            run: ACL SETUSER {user} on >{USER_PASSWORD} ~{KEY_PATTERN} +@all -@dangerous
          - run: ACL SAVE
          - text: Unless the user was disabled on purpose, enable it.
            if: off_on
            run: ACL SETUSER {user} on
            optional: true
          - run: ACL SAVE
          - text: Identify the application in the ACL log, and correct its credentials.
            if: strict
            run: ACL LOG 20
    breaks: []
  wrong_password:
    title: A server rejects the credentials of a client
    basis: observation
    key: [node, client]
    subjects: { node: node, client: client }
    optional: [traffic_pattern, flow, bus_node]
    sql: |
      -- If another node accepts the same client's password, the nodes probably have different passwords.
      WITH accepted AS MATERIALIZED (
        SELECT DISTINCT f.client_host AS client FROM flow AS f JOIN bus_node AS o ON o.node = f.server
        WHERE f.kind = 'resp' AND f.sent_password = 1 AND f.replies > f.errors + 1
          AND NOT EXISTS (
            SELECT 1 FROM traffic_login AS w
            WHERE w.client = f.client_host AND w.node = f.server AND w.outcome = 'wrong_password'
          )
      ),
      naming_user AS (SELECT h.node, h.client FROM traffic_pattern AS h WHERE h.access_pattern = 'names_user'),
      -- NOT IN would compare a pair of columns with every row.
      logged_in AS MATERIALIZED (
        SELECT DISTINCT f.client_host || ' ' || f.server AS link FROM flow AS f
        WHERE f.kind = 'resp' AND f.sent_password = 1 AND f.replies > f.errors
      )
      SELECT l.client AS client, l.node AS node, l.count AS connections, CAST(l.seconds AS INTEGER) AS seconds,
        l.first_frame AS first_frame, l.first_at AS first_at, l.stream AS stream,
        CASE WHEN l.node IN (SELECT b.node FROM bus_node AS b) AND l.client IN (SELECT a.client FROM accepted AS a)
          THEN 'accepted_elsewhere'
          WHEN l.node IN (SELECT u.node FROM naming_user AS u)
            AND l.node || ' ' || l.client NOT IN (SELECT u.node || ' ' || u.client FROM naming_user AS u)
          THEN 'no_user_name' ELSE 'none' END AS difference, l.last_frame AS last_frame, l.is_over AS is_over
      FROM traffic_login AS l
      WHERE l.is_replica = 0 AND l.outcome = 'wrong_password'
        -- One or two wrong passwords may be typos, or may come from rcdoctor's own test of a replica's password.
        AND (l.count >= 3 OR l.client || ' ' || l.node NOT IN (SELECT i.link FROM logged_in AS i)
          AND l.node NOT IN (
            SELECT r.node FROM traffic_login AS r WHERE r.is_replica = 1 AND r.outcome = 'wrong_password'))
    message: >-
      {node:node} rejected a wrong password or user name from {client} ({connections:plural(connection)}, first in
      frame {first_frame}){difference}
    evidence:
      - { source: "{client} to {node:node}, {first_at}",
          text: "AUTH rejected on the connection that starts in frame {first_frame}, tcp.stream eq {stream}" }
      - { source: "{client} to {node:node}", text: "{connections:plural(connection)} in {seconds:duration}" }
    fix:
      - advice:
          - text: Compare the users and passwords of the nodes, and make this node match the others.
            if: difference = accepted_elsewhere
            rcdoctor: scan {node}
          - text: Correct the user name and password of the application on {client}. If that host runs none of your
              applications, servers or Sentinels, block it in the firewall.
            if: not difference = accepted_elsewhere
  no_password:
    title: A client sends no password
    basis: observation
    key: [node, client]
    subjects: { node: node, client: client }
    optional: [flow, bus_node]
    sql: |
      -- If another node serves the same client without a password, the nodes are configured differently.
      WITH served AS MATERIALIZED (
        SELECT DISTINCT f.client_host AS client FROM flow AS f JOIN bus_node AS o ON o.node = f.server
        WHERE f.kind = 'resp' AND f.sent_password = 0 AND f.replies > f.errors
      )
      SELECT l.client AS client, l.node AS node, l.count AS connections, l.first_frame AS first_frame,
        l.first_at AS first_at, l.stream AS stream,
        CASE WHEN EXISTS (
            SELECT 1 FROM flow AS p WHERE p.client_host = l.client AND p.server = l.node AND p.sent_password = 1
              AND p.replies > p.errors AND p.first_frame < l.first_frame AND p.closed_by IS NOT NULL
          ) THEN 'reconnected'
          WHEN l.node IN (SELECT b.node FROM bus_node AS b) AND l.client IN (SELECT s.client FROM served AS s)
          THEN 'required_only_here' ELSE 'none' END AS difference, l.last_frame AS last_frame, l.is_over AS is_over
      FROM traffic_login AS l
      WHERE l.is_replica = 0 AND l.outcome = 'no_password'
        -- A single rejected connection from a replica's host is probably the replica, not an application.
        AND NOT (l.count = 1 AND (l.client, l.node) IN (
          SELECT r.client, r.node FROM traffic_login AS r WHERE r.is_replica = 1
        ))
    message: >-
      {client} sends commands to {node:node} without a password ({connections:plural(connection)}, first in frame
      {first_frame}){difference}
    impact: "Every command on these connections fails with NOAUTH."
    evidence:
      - { source: "{client} to {node:node}, {first_at}",
          text: "a command returned -NOAUTH: frame {first_frame}, tcp.stream eq {stream}" }
    fix:
      - advice:
          - text: Put the password in the connection settings of the application on {client}, so that every new
              connection authenticates.
          - text: Plan a repair that gives all nodes the same password.
            if: difference = required_only_here
            rcdoctor: fix {node}
  replica:
    breaks: [redundancy, sessions]
    client_effect: none
    message: "A replica cannot authenticate to {node:node}"
    cause: "{why}"
    impact: "The replica receives no data from its master."
    evidence:
      - { node: node, info: errorstat_NOAUTH }
      - { node: node, info: errorstat_WRONGPASS }
      - { node: node, info: cmdstat_replconf }
    fix:
      - advice:
          - text: >-
              Include the replica in the scan, so that the passwords can be compared. Replace REPLICA_ADDRESS with
              its host and port.
            rcdoctor: scan {node} {REPLICA_ADDRESS}
  # ACL LOG covers all clients. Unless the application's user is known, the log proves a cause only if all its entries
  # name the same user. Sentinels have separate users, and mostly log the failures of other Sentinels.
  application:
    severity: warning
    basis: observation
    suspect: true
    blocks: []
    breaks: []
    key: [node, user, why]
    optional: [acl_log, acl_user]
    sql: |
      WITH users AS (
        SELECT u.* FROM acl_user AS u
        WHERE u.origin = 'live' AND u.node NOT IN (SELECT n.node FROM node AS n WHERE n.role = 'sentinel')
      ),
      failed AS (
        SELECT l.*, c.error, c.user AS named FROM complaint AS c, acl_log AS l
        WHERE l.reason = 'auth' AND l.age_seconds < 600 AND l.node IN (SELECT u.node FROM users AS u)
          AND l.user IN (COALESCE(c.user, l.user), '<secret>')
      )
      SELECT f.node AS node, f.user AS user, f.client_host AS client,
        CASE WHEN f.user = '<secret>' THEN 'password_as_user' WHEN u.is_on = 0 THEN 'disabled_user'
          WHEN u.user IS NULL THEN 'no_user'
          -- If the other node rejects the client too, its password is simply wrong.
          WHEN EXISTS (SELECT 1 FROM users AS v WHERE v.user = u.user AND v.password_no IS NOT u.password_no
            AND v.node NOT IN (SELECT o.node FROM failed AS o WHERE o.user = f.user)) THEN 'differs'
          ELSE 'wrong_password' END AS why,
        IIF(COALESCE(f.user = f.named, NOT EXISTS (SELECT 1 FROM failed AS o WHERE o.user <> f.user))
          AND (f.error IS 'WRONGPASS' OR f.count >= 3 OR u.is_on IS NOT 1), NULL, 'notice') AS severity,
        CAST(f.age_seconds AS INTEGER) AS last_seconds
      FROM failed AS f LEFT JOIN users AS u ON u.node = f.node AND u.user = f.user
      UNION ALL
      SELECT DISTINCT o.node, c.user, NULL, IIF(u.user IS NULL, 'no_user', 'disabled_user'), NULL, NULL
      FROM complaint AS c, users AS o LEFT JOIN users AS u ON u.node = o.node AND u.user = c.user
      WHERE c.user IS NOT NULL AND u.is_on IS NOT 1
    message: '{node:node} rejects the user "{user}": {why}'
    evidence:
      - { source: "{node:node} ACL LOG", text: "reason=auth, from {client}, {last_seconds:duration} ago" }
