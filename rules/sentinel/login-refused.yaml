title: Sentinels cannot authenticate to a server that they monitor
severity: error
basis: observation
fix_kind: repair
for: replication
predicts_startup: true
obstacles: [sentinel_refused, link_refused]
key: [server]
subjects: { server: node, master: shard }
confirm: 2s
optional: [acl_log]
sql: |
  WITH refused AS (
    SELECT a.origin AS node, a.name AS name, a.target AS server, m.master AS master, a.user AS user,
      a.result AS result, a.failing AS failing, IIF(a.target = m.master, 'master', 'replica') AS role,
      -- The Sentinels should use the master's password.
      -- If the master is down, they need a replica's password instead, in order to promote that replica.
      a.target = m.master OR m.down IS 1 AND n.role IS NOT 'master' AS is_reference,
      a.target <> m.master AND n.role IS 'master' AS is_separate,
      -- Without the Sentinel's config file, only the server's ACL LOG can name the user.
      IIF(a.user IS NULL, (SELECT MIN(l.user) FROM acl_log AS l
        WHERE l.node = a.target AND l.reason = 'auth' AND l.user <> 'default' AND l.age_seconds < 600
          AND l.client_host = host_of(a.origin)), NULL) AS logged_user,
      (SELECT o.version_num < 70000 FROM node AS o WHERE o.node = a.origin) AS is_old,
      m.master IN (SELECT o.node FROM node AS o WHERE o.state = 'answered') AS is_master_up
    FROM authentication AS a
    JOIN sentinel_master AS m ON m.node = a.origin AND m.name = a.name
    JOIN node AS n ON n.node = a.target AND n.state IN ('answered', 'no_password', 'wrong_password')
    WHERE a.purpose = 'sentinel_server' AND a.variant = 'running'
      AND (a.result IN ('no_password', 'wrong_password', 'unknown_user', 'user_off')
        OR a.result = 'unknown' AND a.failing = 1)
      -- A former replica may now be the master of another group (see sentinel/two-groups).
      AND (a.target = m.master OR a.target NOT IN (SELECT o.master FROM sentinel_master AS o WHERE o.name <> a.name))
  )
  SELECT s.server AS server, s.name AS name, s.master AS master, s.role AS role, s.user AS user, s.result AS result,
    COUNT(DISTINCT s.node) AS sentinels, MIN(s.node) AS node,
    -- Passwords differ briefly during a password change, but open connections keep working.
    -- The mismatch may therefore be temporary, unless a Sentinel has already lost access.
    MAX(s.failing AND s.result <> 'unknown') AS lasting,
    REPLACE(GROUP_CONCAT(DISTINCT s.node), ',', ' ') AS nodes, NULLIF(s.user, 'default') AS own_user,
    IIF(s.is_reference AND s.result NOT IN ('unknown_user', 'user_off'), s.server, NULL) AS teach,
    IIF(s.role = 'replica', s.server, NULL) AS replica, IIF(s.failing, s.node, NULL) AS observer,
    GROUP_CONCAT(DISTINCT s.logged_user) AS logged_user,
    -- A Sentinel does not authenticate an open connection again, except after SENTINEL SET on 7.0 and later.
    -- After SENTINEL RESET it needs the master to find the replicas.
    s.is_master_up AND TOTAL(s.failing) > 0
      AND (s.is_old OR NOT s.is_reference OR s.result IN ('unknown_user', 'user_off')) AS needs_reset,
    CASE WHEN s.is_separate THEN 'separate'
      WHEN s.result = 'unknown_user' THEN 'no_user' WHEN s.result = 'user_off' THEN 'user_off'
      WHEN s.is_reference AND COUNT(s.logged_user) > 0 THEN 'logged_user'
      WHEN TOTAL(s.failing) = 0 THEN 'predicted' END AS "case"
  FROM refused AS s
  -- A Sentinel uses one password for a master and its replicas.
  -- If the master rejects that password, report only the master.
  WHERE s.role = 'master'
    OR NOT EXISTS (SELECT 1 FROM refused AS m WHERE m.node = s.node AND m.name = s.name AND m.role = 'master')
  GROUP BY s.server
message: "{sentinels:plural(Sentinel)} cannot authenticate to the {role} {server:node}"
cause: "the password is wrong, or permissions are missing"
impact: >-
  The Sentinels consider a healthy server down. They may fail over unnecessarily, or be unable to fail over when needed.
words:
  role:
    master: master
    replica: replica
explain: |
  A Sentinel authenticates with sentinel auth-pass, and since Redis 6.2 with sentinel auth-user. Without these settings,
  or with an old password, every PING fails with NOAUTH, and after down-after-milliseconds the server is considered
  down. The password must be the same on the master and all replicas, because roles change.
  Open connections survive a change of password, so the errors begin only at the next reconnect, which every failover
  causes. SENTINEL SET is not passed on to the other Sentinels (Redis 6.2 to 8.8, Valkey 9.1).
  To check manually: SENTINEL MASTER NAME shows a recent last-ping-reply and an old last-ok-ping-reply. ACL LOG on the
  server shows the user.
breaks: [sentinel_discovery]
explains: [auth/logins-refused, auth/acl-not-persisted]
evidence:
  - { source: "{observer:node} SENTINEL MASTERS and REPLICAS", text: "{server} replies to each PING with an error" }
falsepositives:
  - "A server that replies with LOADING or MASTERDOWN is still considered up."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/"
fix:
  - title: set the master's password on the Sentinels
    risk: safe
    procedure: tell-sentinels
  - advice:
      - text: >-
          Set auth-pass on the Sentinels to the password that {teach:node} requires of their user (MASTER_PASSWORD in
          the command). If the default user is disabled, set auth-user in the same way.
        if: teach
        on: nodes
        run: SENTINEL SET {name} auth-pass {MASTER_PASSWORD}
      - text: >-
          Give the replica the master's password (MASTER_PASSWORD in the command), because Sentinels use the same
          password for a master and its replicas. The replica's clients will need that password, too.
        if: [not teach, not own_user]
        on: server
        set: masterauth {MASTER_PASSWORD}
      - on: server
        set: requirepass {MASTER_PASSWORD}
      - text: On the replica, add the Sentinels' password (AUTH_PASS in the command) to the ACL user that the Sentinels
          authenticate as.
        if: [not teach, own_user]
        on: server
        run: ACL SETUSER {user} >{AUTH_PASS}
      - on: server
        run: ACL SAVE
      - &reconnect
        text: Then make the Sentinels reconnect, because they don't authenticate an open connection again.
        if: needs_reset
        on: nodes
        run: SENTINEL RESET {name}
cases:
  logged_user:
    cause: "the server rejects the password of the user \"{logged_user}\" from their hosts"
    fix:
      - advice:
          - text: >-
              Check which user the Sentinels have as auth-user in their config files. Set auth-pass to the password of
              that user (AUTH_PASS in the command).
            on: nodes
            run: SENTINEL SET {name} auth-pass {AUTH_PASS}
          - *reconnect
  separate:
    cause: "that server runs as a separate master, with other credentials"
    impact: "As soon as the Sentinels can authenticate, they make the server a replica of {master:node}."
    fix:
      - advice:
          - text: If the server no longer belongs to this group, make the Sentinels forget it while {master} is up.
            on: nodes
            run: SENTINEL RESET {name}
            optional: true
          - text: Otherwise, back up the server's dataset and make it a replica of {master}. Then scan again.
            rcdoctor: backup {server} backup-{server.port}
  predicted:
    message: "{sentinels:plural(Sentinel)} cannot authenticate new connections to the {role} {server:node}"
    cause: "auth-pass is missing or does not match the server's password"
    impact: "After the next reconnect or failover, the Sentinels will consider a healthy server down."
    evidence: [{ source: "{node:node} auth-pass {name}", text: "not a password of the user {user} on {server}" }]
  user_off:
    message: "{sentinels:plural(Sentinel)} cannot authenticate to the {role} {server:node}"
    cause: "the user \"{user}\" is disabled on that server"
    evidence: [{ source: "{server:node} ACL LIST", text: "user {user} off" }]
    fix:
      - advice:
          - text: Give the Sentinels an enabled user and its password (AUTH_USER and AUTH_PASS in the command).
            on: nodes
            run: SENTINEL SET {name} auth-user {AUTH_USER} auth-pass {AUTH_PASS}
          - text: If the user was disabled by mistake, enable the user instead.
            on: server
            run: ACL SETUSER {user} on
            optional: true
          - on: server
            run: ACL SAVE
          - *reconnect
  no_user:
    message: "{sentinels:plural(Sentinel)} cannot authenticate to the {role} {server:node}"
    cause: "the Sentinel user does not exist on that server"
    evidence:
      - { source: "{server:node} ACL LIST", text: "user {user} does not exist" }
    fix:
      - advice:
          - text: >-
              Create the user on the master and its replicas. Replace AUTH_PASS with the password in the Sentinels'
              auth-pass setting.
            on: server.shard
            run: ACL SETUSER {user} on >{AUTH_PASS} allchannels +multi +slaveof +ping +exec +subscribe +config|rewrite
              +role +publish +info +client|setname +client|kill +script|kill
          - on: server.shard
            run: ACL SAVE
          - *reconnect
  sentinels_unknown:
    basis: observation
    confirm: 2s
    sql: |
      -- Sentinels send PING, INFO, PUBLISH and SUBSCRIBE, whereas other clients rarely send all four.
      -- A server that has rejected all four commands is therefore probably rejecting a Sentinel.
      WITH asked AS (
        SELECT c.node AS node
        FROM command_stat AS c
        WHERE c.command IN ('ping', 'info', 'publish', 'subscribe') AND c.rejected >= 3
          -- The counters may be old. A Sentinel sends PING every second, so the second scan must see more rejections.
          AND NOT EXISTS (SELECT 1 FROM rate AS r
            WHERE r.node = c.node AND r.name = 'cmdrejected_ping' AND r.window_ms >= 2000 AND r.difference = 0)
        GROUP BY c.node
        HAVING COUNT(*) = 4
      ),
      lost AS (
        SELECT l.node AS node, MIN(l.user) AS user
        FROM acl_log AS l
        JOIN acl_user AS o ON o.node = l.node AND o.origin = 'live'
        LEFT JOIN acl_user AS u ON u.node = l.node AND u.user = l.user AND u.origin = 'live'
        WHERE l.reason = 'auth' AND l.age_seconds < 600 AND u.node IS NULL
        GROUP BY l.node
      )
      SELECT n.node AS server, n.node AS master, 'master' AS role, COUNT(DISTINCT c.host) AS sentinels,
        MIN(c.host) AS node, u.user AS user, IIF(u.user IS NULL, 'sentinels_unknown', 'no_user') AS "case",
        REPLACE(GROUP_CONCAT(DISTINCT c.host || ':26379'), ',', ' ') AS likely_sentinels,
        NULL AS name, NULL AS nodes, 0 AS needs_reset
      FROM asked AS a
      JOIN node AS n ON n.node = a.node AND n.role = 'master' AND n.auth_required = 1
      JOIN client AS c ON c.node = a.node AND c.command IN ('publish', 'subscribe', 'info') AND c.subscriptions = 0
        AND c.own IS NOT 1
        -- A Sentinel that has authenticated has also named its connection.
        AND c.sentinel IS NULL
      LEFT JOIN lost AS u ON u.node = a.node
      WHERE NOT EXISTS (SELECT 1 FROM sentinel AS s)
      GROUP BY n.node
    evidence:
      - { source: "{server:node} INFO commandstats", text: "PING, INFO, PUBLISH and SUBSCRIBE are rejected" }
    fix:
      - advice:
          - text: Look up the master's name on a Sentinel. These commands assume the default Sentinel port.
            on: likely_sentinels
            run: SENTINEL MASTERS
          - text: >-
              Set auth-pass on each Sentinel. Replace MASTER_NAME and MASTER_PASSWORD with the master's name and
              password.
            on: likely_sentinels
            run: SENTINEL SET {MASTER_NAME} auth-pass {MASTER_PASSWORD}
  in_files:
    basis: observation
    sql: |
      SELECT m.master AS server, m.master AS master, m.name AS name, COUNT(*) AS sentinels, MIN(m.node) AS node,
        m.source AS place
      FROM sentinel_monitor AS m
      JOIN authentication AS a ON a.origin = m.node AND a.target = m.master AND a.name = m.name
      WHERE a.variant = 'saved' AND a.result IN ('no_password', 'wrong_password')
      GROUP BY m.master, m.name
    message: >-
      The auth-pass setting of {sentinels:plural(Sentinel)} does not match the password of {server:node} (see {place})
    evidence: [{ source: "{place}", text: "sentinel auth-pass {name} is missing or is not accepted" }]
    fix:
      - advice:
          - text: Add the master's password (MASTER_PASSWORD in the line below) to the config file of every Sentinel.
            config: sentinel auth-pass {name} {MASTER_PASSWORD}
