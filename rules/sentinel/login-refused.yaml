title: Sentinels cannot authenticate to a server that they monitor
severity: error
fix_kind: repair
applies: ">=3.0"
for: replication
key: [server]
subjects: { server: node, master: shard }
confirm: 2s
sql: |
  WITH seen AS (
    SELECT m.node AS node, m.name AS name, m.master AS server, m.master AS master, 'master' AS role,
      m.reply_age_ms AS reply_age_ms, m.ok_reply_age_ms AS ok_reply_age_ms
    FROM sentinel_master AS m
    UNION ALL
    SELECT r.node, r.name, r.replica, w.master, 'replica', r.reply_age_ms, r.ok_reply_age_ms
    FROM sentinel_replica AS r
    JOIN sentinel_master AS w ON w.node = r.node AND w.name = r.name
  ),
  -- Each PING is answered, and never with PONG.
  refused AS (SELECT s.* FROM seen AS s WHERE s.ok_reply_age_ms - s.reply_age_ms > 3000),
  lost AS (
    SELECT l.node AS node, MIN(l.user) AS user
    FROM acl_log AS l
    -- Where the users are known, and this one is not among them.
    JOIN acl_user AS o ON o.node = l.node AND o.origin = 'live'
    LEFT JOIN acl_user AS u ON u.node = l.node AND u.user = l.user AND u.origin = 'live'
    WHERE l.reason = 'auth' AND l.age_seconds < 600 AND u.node IS NULL
    GROUP BY l.node
  )
  SELECT s.server AS server, MIN(s.name) AS name, MIN(s.master) AS master, MIN(s.role) AS role,
    COUNT(DISTINCT s.node) AS sentinels, MIN(s.node) AS node, MAX(s.ok_reply_age_ms) / 1000 AS seconds,
    REPLACE(GROUP_CONCAT(DISTINCT s.node), ',', ' ') AS nodes, u.user AS user,
    CASE WHEN MIN(s.role) = 'master' AND u.user IS NULL THEN s.server END AS teach,
    CASE WHEN MIN(s.role) = 'replica' THEN s.server END AS replica, IIF(u.user IS NULL, NULL, 'no_user') AS "case"
  FROM refused AS s
  JOIN node AS n ON n.node = s.server AND n.state IN ('answered', 'no_password', 'wrong_password')
    AND n.auth_required = 1
  LEFT JOIN persistence AS p ON p.node = s.server
  LEFT JOIN lost AS u ON u.node = s.server
  -- A master that can't save answers PING with MISCONF.
  WHERE COALESCE(p.save_status, 'ok') <> 'err' AND COALESCE(p.aof_write_status, 'ok') <> 'err'
    -- They have one password for a master and its replicas.
    AND (s.role = 'master'
      OR NOT EXISTS (SELECT 1 FROM refused AS m WHERE m.node = s.node AND m.name = s.name AND m.role = 'master'))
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
  To check manually: SENTINEL MASTER NAME shows a recent last-ping-reply and an old last-ok-ping-reply. ACL LOG on the
  server shows the user.
breaks: [sentinel_discovery]
explains: [auth/logins-refused, auth/acl-not-persisted]
evidence:
  - source: "{node:node} SENTINEL MASTERS and REPLICAS"
    text: "last PONG {seconds} s ago, only errors since then"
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
          Give the Sentinels the master's password (MASTER_PASSWORD in the command). If the default user is disabled,
          set auth-user in the same way.
        if: role = master
        on: nodes
        run: SENTINEL SET {name} auth-pass {MASTER_PASSWORD}
      - text: >-
          Give the replica the master's password (MASTER_PASSWORD in the command), because Sentinels use the same
          password for a master and its replicas. The replica's clients will need that password, too.
        if: role = replica
        on: server
        set: masterauth {MASTER_PASSWORD}
      - on: server
        set: requirepass {MASTER_PASSWORD}
cases:
  no_user:
    message: "{sentinels:plural(Sentinel)} cannot authenticate to the {role} {server:node}"
    cause: "the Sentinel user does not exist on that server"
    evidence:
      - { source: "{server:node} ACL LOG and ACL LIST", text: "user {user} was rejected and does not exist" }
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
  sentinels_unknown:
    confirm: 2s
    sql: |
      -- Nobody but a Sentinel sends all of these, and one that no server lets in can't be found through them.
      WITH asked AS (
        SELECT c.node AS node
        FROM command_stat AS c
        WHERE c.command IN ('ping', 'info', 'publish', 'subscribe') AND c.rejected >= 3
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
        REPLACE(GROUP_CONCAT(DISTINCT c.host || ':26379'), ',', ' ') AS likely_sentinels
      FROM asked AS a
      JOIN node AS n ON n.node = a.node AND n.role = 'master' AND n.auth_required = 1
      JOIN client AS c ON c.node = a.node AND c.command IN ('publish', 'subscribe', 'info') AND c.subscriptions = 0
        AND c.own IS NOT 1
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
    sql: |
      SELECT m.master AS server, m.master AS master, m.name AS name, COUNT(*) AS sentinels, MIN(m.node) AS node,
        m.source AS place
      FROM sentinel_monitor AS m
      WHERE m.login IN ('no_password', 'wrong_password')
      GROUP BY m.master, m.name
    message: >-
      The auth-pass setting of {sentinels:plural(Sentinel)} does not match the password of {server:node} (see {place})
    evidence: [{ source: "{place}", text: "sentinel auth-pass {name} is missing or differs from requirepass" }]
    fix:
      - advice:
          - text: Add the master's password (MASTER_PASSWORD in the line below) to the config file of every Sentinel.
            config: sentinel auth-pass {name} {MASTER_PASSWORD}
tests:
  - name: NOAUTH for a minute
    given:
      node: [{ node: "h:1", state: answered, auth_required: 1 }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", reply_age_ms: 200, ok_reply_age_ms: 60200 }]
    expect:
      - { server: "h:1", name: main, master: "h:1", role: master, sentinels: 1, node: "s:1", seconds: 60, teach: "h:1",
          replica: null }
  - name: a replica with another password
    given:
      node: [{ node: "h:1", state: answered, auth_required: 1 }, { node: "h:2", state: answered, auth_required: 1 }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", reply_age_ms: 200, ok_reply_age_ms: 200 }]
      sentinel_replica: [{ node: "s:1", name: main, replica: "h:2", reply_age_ms: 100, ok_reply_age_ms: 9100 }]
    expect:
      - { server: "h:2", name: main, master: "h:1", role: replica, sentinels: 1, node: "s:1", seconds: 9, teach: null,
          replica: "h:2" }
  - name: all refuse the old password, which is one problem
    given:
      node: [{ node: "h:1", state: answered, auth_required: 1 }, { node: "h:2", state: answered, auth_required: 1 }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", reply_age_ms: 200, ok_reply_age_ms: 60200 }]
      sentinel_replica: [{ node: "s:1", name: main, replica: "h:2", reply_age_ms: 100, ok_reply_age_ms: 60100 }]
    expect: [{ server: "h:1", nodes: "s:1", sentinels: 1 }]
  - name: we don't have the password, either
    given:
      node: [{ node: "h:1", state: no_password, auth_required: 1 }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", reply_age_ms: 200, ok_reply_age_ms: 60200 }]
    expect: [{ server: "h:1" }]
  - name: only the server was named, and the Sentinels are out of reach
    given:
      node: [{ node: "h:1", state: answered, role: master, auth_required: 1 }]
      command_stat:
        - { node: "h:1", command: ping, calls: 20, rejected: 38 }
        - { node: "h:1", command: info, calls: 3, rejected: 24 }
        - { node: "h:1", command: publish, calls: 9, rejected: 30 }
        - { node: "h:1", command: subscribe, calls: 3, rejected: 36 }
      client:
        - { node: "h:1", host: a, command: publish, subscriptions: 0 }
        - { node: "h:1", host: b, command: publish, subscriptions: 0 }
    expect: [{ server: "h:1", sentinels: 2, node: a, case: sentinels_unknown, likely_sentinels: "a:26379 b:26379" }]
  - name: a client that publishes with an old password
    given:
      node: [{ node: "h:1", state: answered, role: master, auth_required: 1 }]
      command_stat:
        - { node: "h:1", command: ping, calls: 20, rejected: 38 }
        - { node: "h:1", command: publish, calls: 9, rejected: 30 }
      client: [{ node: "h:1", host: a, command: publish, subscriptions: 0 }]
    expect: []
  - name: no password is required, so the answer was another one
    given:
      node: [{ node: "h:1", state: answered, auth_required: 0 }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", reply_age_ms: 200, ok_reply_age_ms: 60200 }]
    expect: []
  - name: two groups with the same Sentinels, one server without its password
    given:
      node:
        - { node: "h:1", state: answered, auth_required: 1 }
        - { node: "h:2", state: answered, auth_required: 1 }
        - { node: "h:3", state: busy, auth_required: 1 }
      sentinel_master:
        - { node: "s:1", name: main, master: "h:1", reply_age_ms: 200, ok_reply_age_ms: 200 }
        - { node: "s:1", name: cache, master: "g:1", reply_age_ms: 200, ok_reply_age_ms: 200 }
        - { node: "s:2", name: main, master: "a:1", reply_age_ms: 200, ok_reply_age_ms: 200 }
      sentinel_replica:
        - { node: "s:1", name: main, replica: "h:2", reply_age_ms: 100, ok_reply_age_ms: 9100 }
        - { node: "s:1", name: main, replica: "h:3", reply_age_ms: 100, ok_reply_age_ms: 9100 }
    expect: [{ server: "h:2", name: main, master: "h:1", role: replica, sentinels: 1 }]
  - name: files without auth-pass, and with the right one
    given:
      sentinel_monitor:
        - { node: "s:1", name: main, master: "h:1", login: no_password }
        - { node: "s:2", name: main, master: "h:1", login: accepted }
    expect: [{ case: in_files, server: "h:1", sentinels: 1 }]
