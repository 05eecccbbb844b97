title: A client or replica has wrong or missing credentials
severity: error
client_effect: logins_fail
blocks: [promotion]
applies: ">=3.0"
replaces: [auth/auth-failure-burst, traffic/wrong-password, traffic/noauth]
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
        'cluster|myid', 'cluster', 'config|get', 'config', 'time'))) AS others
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
breaks: [redundancy, sessions]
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
  acl_log:
    blocks: []
    title: A client repeatedly fails to authenticate
    severity: warning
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
          MIN(a.node) IS NOT NULL AND MAX(u.user) IS NULL AND MIN(l.user) IS NOT '<secret>' AS is_missing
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
        IIF(f.is_on = 0, f.node, NULL) AS off_on, IIF(f.is_missing OR f.is_on = 0, NULL, f.node) AS strict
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
      logged_in AS MATERIALIZED (
        SELECT DISTINCT f.client_host AS client, f.server AS node FROM flow AS f
        WHERE f.kind = 'resp' AND f.sent_password = 1 AND f.replies > f.errors
      )
      SELECT l.client AS client, l.node AS node, l.count AS connections, CAST(l.seconds AS INTEGER) AS seconds,
        l.first_frame AS first_frame, l.first_at AS first_at, l.stream AS stream,
        CASE WHEN l.node IN (SELECT b.node FROM bus_node AS b) AND l.client IN (SELECT a.client FROM accepted AS a)
          THEN 'accepted_elsewhere'
          WHEN (
            SELECT MIN(h.client <> l.client) FROM traffic_pattern AS h WHERE h.access_pattern = 'names_user'
              AND h.node = l.node
          ) THEN 'no_user_name' ELSE 'none' END AS difference
      FROM traffic_login AS l
      WHERE l.is_replica = 0 AND l.outcome = 'wrong_password'
        -- One or two wrong passwords may be typos, or may come from rcdoctor's own test of a replica's password.
        AND (l.count >= 3 OR (l.client, l.node) NOT IN (SELECT i.client, i.node FROM logged_in AS i)
          AND l.node NOT IN (SELECT r.node FROM traffic_login AS r WHERE r.is_replica = 1 AND r.outcome = l.outcome))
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
    breaks: [sessions]
  no_password:
    title: A client sends no password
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
          THEN 'required_only_here' ELSE 'none' END AS difference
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
    breaks: [sessions]
  replica:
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
tests:
  - name: a replica without masterauth
    given:
      rate:
        - { node: "h:1", name: errorstat_NOAUTH, difference: 8, window_ms: 2000 }
        - { node: "h:1", name: cmdrejected_replconf, difference: 4, window_ms: 2000 }
        - { node: "h:1", name: cmdrejected_ping, difference: 2, window_ms: 2000 }
        - { node: "h:1", name: cmdrejected_psync, difference: 2, window_ms: 2000 }
    expect: [{ case: replica, why: no_masterauth }]
  - name: a worker with the old password
    given:
      rate:
        - { node: "h:1", name: errorstat_WRONGPASS, difference: 10, window_ms: 2000 }
        - { node: "h:1", name: cmdfailed_auth, difference: 10, window_ms: 2000 }
    expect: [{ why: wrong_login }]
  - name: a worker without a password
    given:
      rate:
        - { node: "h:1", name: errorstat_NOAUTH, difference: 10, window_ms: 2000 }
        - { node: "h:1", name: cmdrejected_get, difference: 10, window_ms: 2000 }
    expect: [{ why: no_password }]
  - name: health checks without a password
    given:
      rate:
        - { node: "h:1", name: errorstat_NOAUTH, difference: 10, window_ms: 2000 }
        - { node: "h:1", name: cmdrejected_ping, difference: 10, window_ms: 2000 }
    expect: []
  - name: another scan that has no password
    given:
      rate:
        - { node: "h:1", name: errorstat_NOAUTH, difference: 5, window_ms: 2000 }
        - { node: "h:1", name: "cmdrejected_cluster|nodes", difference: 1, window_ms: 2000 }
        - { node: "h:1", name: "cmdrejected_cluster|info", difference: 1, window_ms: 2000 }
        - { node: "h:1", name: cmdrejected_info, difference: 1, window_ms: 2000 }
        - { node: "h:1", name: "cmdrejected_config|get", difference: 1, window_ms: 2000 }
        - { node: "h:1", name: cmdrejected_time, difference: 1, window_ms: 2000 }
    expect: []
  - name: a listed replica retries so fast that the two readings differ
    given:
      rate:
        - { node: "h:1", name: errorstat_NOAUTH, difference: 9000, window_ms: 2000 }
        - { node: "h:1", name: cmdrejected_replconf, difference: 4000, window_ms: 2000 }
        - { node: "h:1", name: cmdrejected_ping, difference: 2000, window_ms: 2000 }
      node: [{ node: "h:1" }]
      replica_link: [{ node: "h:2", master: "h:1", status: down }]
    expect: []
  - name: a listed replica falls back to SYNC, as measured on Redis 7.0
    given:
      rate:
        - { node: "h:1", name: errorstat_NOAUTH, difference: 25018, window_ms: 2000 }
        - { node: "h:1", name: cmdrejected_ping, difference: 5004, window_ms: 2000 }
        - { node: "h:1", name: cmdrejected_replconf, difference: 10008, window_ms: 2000 }
        - { node: "h:1", name: cmdrejected_psync, difference: 5003, window_ms: 2000 }
        - { node: "h:1", name: cmdrejected_sync, difference: 5003, window_ms: 2000 }
      node: [{ node: "h:1" }]
      replica_link: [{ node: "h:2", master: "h:1", status: down }]
    expect: []
  - name: a replica or Sentinel that has the right password now
    given:
      acl_log: [{ node: "h:1", reason: auth, user: default, client_host: h, count: 50, age_seconds: 8.5 }]
      past_failure: [{ node: "h:1", name: auth, client: h, ended_by: member }]
    expect: []
  - name: an application with an old password
    given:
      acl_log:
        - { node: "h:1", reason: auth, user: app, client_host: 10.0.0.7, count: 15, age_seconds: 12.5 }
        - { node: "h:1", reason: auth, user: app, client_host: 10.0.0.7, count: 15, age_seconds: 80.0 }
    expect: [{ case: acl_log, client: 10.0.0.7, failures: 30, age_seconds: 12, why: wrong_password }]
  - name: a user that was never saved, after a restart
    given:
      acl_log: [{ node: "h:1", reason: auth, user: shop, client_host: 10.0.0.7, count: 22, age_seconds: 1.0 }]
      collection: [{ node: "h:1", collector: ACL LIST, status: ok }]
      acl_user: [{ node: "h:1", origin: live, user: default, is_on: 1 }]
      node: [{ node: "h:1", uptime_seconds: 30 }]
    expect: [{ case: acl_log, without: "h:1", strict: null, why: lost_user }]
  - name: a password in the place of the user name
    given:
      acl_log: [{ node: "h:1", reason: auth, user: "<secret>", client_host: 10.0.0.7, count: 22, age_seconds: 1.0 }]
      collection: [{ node: "h:1", collector: ACL LIST, status: ok }]
    expect: [{ case: acl_log, without: null, strict: "h:1", why: password_as_user }]
  - name: a user that was switched off
    given:
      acl_log: [{ node: "h:1", reason: auth, user: shop, client_host: 10.0.0.7, count: 22, age_seconds: 1.0 }]
      collection: [{ node: "h:1", collector: ACL LIST, status: ok }]
      acl_user: [{ node: "h:1", origin: live, user: shop, is_on: 0 }]
    expect: [{ case: acl_log, off_on: "h:1", why: disabled_user }]
  - name: somebody mistyped it, another ran a forbidden command, a third did so yesterday
    given:
      acl_log:
        - { node: "h:1", reason: auth, user: app, client_host: 10.0.0.7, count: 3, age_seconds: 12.5 }
        - { node: "h:1", reason: command, user: app, client_host: 10.0.0.8, count: 300, age_seconds: 12.5 }
        - { node: "h:1", reason: auth, user: app, client_host: 10.0.0.9, count: 300, age_seconds: 86400.0 }
    expect: []
  - name: a replica with a wrong masterauth
    given:
      acl_log: [{ node: "h:1", reason: auth, user: default, client_host: h, count: 3000, age_seconds: 1.0 }]
      node: [{ node: "h:4", host: h }]
      replica_link: [{ node: "h:4", master: "h:1", status: down }]
    expect: []
  - name: the replicas there are fine, or belong to another master
    given:
      acl_log: [{ node: "h:1", reason: auth, user: default, client_host: h, count: 3000, age_seconds: 1.0 }]
      node: [{ node: "h:4", host: h }, { node: "h:5", host: h }, { node: "g:9006", host: g }]
      replica_link:
        - { node: "h:4", master: "h:1", status: up }
        - { node: "h:5", master: "h:2", status: down }
        - { node: "g:9006", master: "h:1", status: down }
    expect: [{ node: "h:1", failures: 3000, case: acl_log }]
  - name: a client that is locked out now is an error
    given: { acl_log: [{ node: "h:1", reason: auth, user: app, client_host: c, count: 90, age_seconds: 0.2 }] }
    expect: [{ severity: error, case: acl_log }]
  - name: it has authenticated since
    given:
      acl_log: [{ node: "h:1", reason: auth, user: app, client_host: c, count: 90, age_seconds: 40 }]
      past_failure: [{ node: "h:1", name: auth, client: c, ended_by: client }]
    expect: [{ severity: notice, case: acl_log }]
  - name: the user is missing on one node, and the others let it in
    given:
      traffic_login:
        - { client: 10.0.0.9, node: "10.0.0.2:7001", is_replica: 0, outcome: wrong_password, count: 9, seconds: 8.0,
            first_frame: 5 }
      bus_node: [{ node: "10.0.0.1:7001" }, { node: "10.0.0.2:7001" }]
      flow: [{ client_host: 10.0.0.9, server: "10.0.0.1:7001", kind: resp, sent_password: 1, replies: 50, errors: 0 }]
    expect: [{ case: wrong_password, client: 10.0.0.9, difference: accepted_elsewhere }]
  - name: three attempts with a wrong password
    given:
      traffic_login:
        - { client: 10.0.0.9, node: "10.0.0.1:7001", is_replica: 0, outcome: wrong_password, count: 3, seconds: 1.5,
            first_frame: 4 }
    expect: [{ client: 10.0.0.9, node: "10.0.0.1:7001", connections: 3, seconds: 1, case: wrong_password }]
  - name: a typo, a password after the first refusal, and replicas
    given:
      traffic_login:
        - { client: a, node: "h:1", is_replica: 0, outcome: wrong_password, count: 2 }
        - { client: b, node: "h:1", is_replica: 0, outcome: late, count: 5 }
        - { client: c, node: "h:1", is_replica: 1, outcome: wrong_password, count: 9 }
        - { client: d, node: "h:1", is_replica: 1, outcome: no_password, count: 5 }
        - { client: a, node: "h:2", is_replica: 0, outcome: wrong_password, count: 2 }
      flow: [{ client_host: a, server: "h:2", kind: resp, sent_password: 1, replies: 2, errors: 1 }]
    expect: []
  - name: one node of a cluster requires a password, and the others take commands without one
    given:
      traffic_login:
        - { client: 10.0.0.9, node: "10.0.0.2:7001", is_replica: 0, outcome: no_password, count: 1, first_frame: 5 }
      bus_node: [{ node: "10.0.0.1:7001" }, { node: "10.0.0.2:7001" }]
      flow: [{ client_host: 10.0.0.9, server: "10.0.0.1:7001", kind: resp, sent_password: 0, replies: 50, errors: 3 }]
    expect: [{ case: no_password, client: 10.0.0.9, difference: required_only_here }]
  - name: an application that was not given the password
    given:
      traffic_login:
        - { client: 10.0.0.9, node: "10.0.0.1:7001", is_replica: 0, outcome: no_password, count: 5, first_frame: 4 }
    expect: [{ client: 10.0.0.9, node: "10.0.0.1:7001", connections: 5, case: no_password }]
  - name: only a host outside the deployment may be blocked
    given:
      acl_log:
        - { node: "h:1", reason: auth, user: app, client_host: 127.0.0.1, count: 90, age_seconds: 1 }
        - { node: "h:1", reason: auth, user: app, client_host: app, count: 90, age_seconds: 1 }
        - { node: "h:1", reason: auth, user: app, client_host: h, count: 90, age_seconds: 1 }
        - { node: "h:1", reason: auth, user: app, client_host: r, count: 90, age_seconds: 1 }
        - { node: "h:1", reason: auth, user: app, client_host: s, count: 90, age_seconds: 1 }
      node: [{ node: "h:1", host: h }]
      client: [{ host: app, kind: normal }, { host: r, kind: replica }, { host: s, kind: normal, sentinel: ab12 }]
    expect:
      - { case: acl_log, client: 127.0.0.1, is_member: 1 }
      - { case: acl_log, client: app, is_member: 0 }
      - { case: acl_log, client: h, is_member: 1 }
      - { case: acl_log, client: r, is_member: 1 }
      - { case: acl_log, client: s, is_member: 1 }
