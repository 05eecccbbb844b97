title: A server rejects commands that Sentinels need
severity: error
applies: ">=3.0"
for: replication
key: [server]
subjects: { server: node, master: shard }
sql: |
  WITH gone AS (
    SELECT c.node AS node, GROUP_CONCAT(UPPER(c.command), ', ') AS commands, MAX(UPPER(c.command)) AS command
    FROM missing_command AS c
    -- Sentinels can be told the new names.
    WHERE NOT EXISTS (SELECT 1 FROM config_file AS f WHERE f.renames_for_sentinel = 1)
      AND c.command NOT IN ('psync', 'replconf', 'migrate')
    GROUP BY c.node
  ),
  login AS (
    SELECT c.node AS node, MAX(c.user) AS user FROM client AS c WHERE c.sentinel IS NOT NULL GROUP BY c.node
  ),
  lacking AS (
    SELECT v.node AS node, v.user AS user, TRIM(COALESCE(u.missing_for_sentinels, '')
      || CASE WHEN u.hears_sentinels = 0 AND n.version_num >= 60200 THEN ' allchannels' ELSE '' END) AS permissions
    FROM login AS v
    JOIN acl_user AS u ON u.node = v.node AND u.user = v.user AND u.origin = 'live' AND COALESCE(u.selectors, 0) = 0
    JOIN node AS n ON n.node = v.node
  )
  SELECT n.node AS server, COALESCE(MIN(m.name), MIN(r.name)) AS name, COALESCE(MIN(b.master), n.node) AS master,
    l.user AS user, l.permissions AS permissions, g.command AS command, g.commands AS commands,
    -- Only its config file shows whether a Sentinel has been told.
    IIF(l.node IS NULL AND NOT EXISTS (SELECT 1 FROM config_file AS f WHERE f.node IN (m.node, r.node)), 'warning',
      NULL) AS severity,
    CASE WHEN g.node IS NOT NULL THEN 'renamed' WHEN l.permissions = 'allchannels' THEN 'no_channels' END AS "case"
  FROM node AS n
  LEFT JOIN gone AS g ON g.node = n.node
  LEFT JOIN lacking AS l ON l.node = n.node AND l.permissions <> ''
  LEFT JOIN login AS v ON v.node = n.node
  LEFT JOIN sentinel_master AS m ON m.master = n.node
  LEFT JOIN sentinel_replica AS r ON r.replica = n.node
  LEFT JOIN member AS b ON b.node = n.node
  WHERE l.node IS NOT NULL OR (g.node IS NOT NULL AND (v.node IS NOT NULL OR m.node IS NOT NULL OR r.node IS NOT NULL))
  GROUP BY n.node
message: "{server:node} rejects commands that Sentinels need"
cause: "the ACL user \"{user}\" lacks \"{permissions}\""
impact: "The Sentinels cannot promote a replica, so every failover is aborted."
explain: |
  To promote a replica, a Sentinel sends MULTI, SLAVEOF NO ONE, CONFIG REWRITE, CLIENT KILL and EXEC. If any of these
  commands is rejected, the replica is not promoted. Sentinels find each other through the channel __sentinel__:hello on
  the monitored servers. Since Redis 7.0, a new user has no channel access by default.
  To check manually: run ACL GETUSER, ACL LOG and COMMAND INFO SLAVEOF on the server, and look for
  "-failover-abort-slave-timeout" in a Sentinel's log.
breaks: [sentinel_discovery]
explains: [clients/rights-missing, auth/renamed-commands, sentinel/login-refused]
evidence:
  - { source: "{server:node} ACL LIST", text: "user {user} lacks {permissions}" }
falsepositives:
  - "Sentinels that are configured with the new names (sentinel rename-command), in a file that could not be read."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/"
fix:
  - advice:
      - text: Grant the missing permissions to the Sentinels' user.
        on: server
        run: ACL SETUSER {user} {permissions:words}
      - on: server
        run: ACL SAVE
cases:
  no_channels:
    impact: "The Sentinels cannot discover each other or agree on a failover."
  renamed:
    message: "{server:node} rejects commands that Sentinels need"
    cause: "rename-command has renamed or disabled {commands}"
    impact: "Every failover is aborted unless the Sentinels are configured with the new command names."
    evidence:
      - { source: "{server:node} COMMAND INFO {command}", text: "unknown" }
    fix:
      - advice:
          - text: Remove the rename-command lines for {commands} from the config files, and restart the servers one at a
              time, replicas first.
          - text: If the master is down, also remove the replicaof line of exactly one replica, so that it starts as the
              master.
          - text: >-
              To keep a command renamed instead, tell the Sentinels its new name (NEW_NAME in the command). Repeat this
              for each renamed command.
            on: all.sentinels
            run: SENTINEL SET {name} rename-command {command} {NEW_NAME}
tests:
  - name: a user without channels
    given:
      node: [{ node: "h:1", version_num: 80203 }]
      client: [{ node: "h:1", host: h, sentinel: aabbccdd, user: sentinel }]
      acl_user: [{ node: "h:1", origin: live, user: sentinel, hears_sentinels: 0 }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:1" }]
    expect: [{ server: "h:1", master: "h:1", name: main, user: sentinel, permissions: allchannels, case: no_channels }]
  - name: Sentinels were told the new name
    given:
      config_file: [{ node: "s:1", file: /s.conf, folder: /, renames_for_sentinel: 1 }]
      missing_command: [{ node: "h:1", command: slaveof }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:1" }]
    expect: []
  - name: before 6.2 there are no permissions for channels
    given:
      node: [{ node: "h:1", version_num: 60016 }]
      client: [{ node: "h:1", host: h, sentinel: aabbccdd, user: sentinel }]
      acl_user: [{ node: "h:1", origin: live, user: sentinel, hears_sentinels: 0 }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:1" }]
    expect: []
  - name: another user lacks it
    given:
      node: [{ node: "h:1", version_num: 80203 }]
      client: [{ node: "h:1", host: h, sentinel: aabbccdd, user: sentinel }, { node: "h:1", host: h, user: app }]
      acl_user:
        - { node: "h:1", origin: live, user: sentinel, hears_sentinels: 1 }
        - { node: "h:1", origin: live, user: app, hears_sentinels: 0, missing_for_sentinels: +slaveof }
      sentinel_master: [{ node: "s:1", name: main, master: "h:1" }]
    expect: []
