title: A server rejects commands that Sentinels need
severity: error
basis: observation
for: replication
obstacles: [sentinel_refused, link_refused]
key: [server]
subjects: { server: node, master: shard }
optional: [client, error_stat, missing_command]
sql: |
  WITH gone AS (
    SELECT c.node AS node, GROUP_CONCAT(UPPER(c.command), ', ') AS commands, MAX(UPPER(c.command)) AS command
    FROM missing_command AS c
    -- Ignore a renamed command if a config file gives the Sentinels its new name with "sentinel rename-command".
    WHERE NOT EXISTS (SELECT 1 FROM config_file AS f WHERE f.renames_for_sentinel = 1
        AND COALESCE(INSTR(' ' || f.sentinel_renames || ' ', ' ' || c.command || ' '), 1))
      AND c.command NOT IN ('psync', 'replconf', 'migrate')
    GROUP BY c.node
  ),
  login AS (SELECT DISTINCT c.node AS node FROM client AS c WHERE c.sentinel IS NOT NULL),
  -- Sentinels of different versions may lack different ACL permissions. Report the longest of these lists.
  lacking AS (
    SELECT a.target AS node, a.user AS user, a.missing AS permissions, MAX(LENGTH(a.missing)) AS length
    FROM authentication AS a
    JOIN node AS n ON n.node = a.target AND n.state = 'answered'
    WHERE a.purpose = 'sentinel_server' AND a.variant = 'running' AND a.result = 'no_permission'
    GROUP BY a.target
  )
  SELECT n.node AS server, COALESCE(MIN(m.name), MIN(r.name)) AS name, COALESCE(MIN(b.master), n.node) AS master,
    l.user AS user, l.permissions AS permissions, g.command AS command, g.commands AS commands,
    (SELECT GROUP_CONCAT(o.node, ' ') FROM lacking AS o
      WHERE o.user = l.user AND o.permissions = l.permissions) AS servers,
    -- A Sentinel can learn the new name of a command from "sentinel rename-command" in its config file.
    -- If rcdoctor has not read that file, a renamed command is only a warning, unless a promotion is failing.
    -- A Sentinel promotes a replica in one transaction, which an unknown command aborts with EXECABORT.
    IIF(l.node IS NULL AND NOT EXISTS (SELECT 1 FROM config_file AS f WHERE f.node IN (m.node, r.node))
      AND NOT (b.master IN (SELECT d.master FROM sentinel_master AS d WHERE d.down)
        AND n.node IN (SELECT e.node FROM error_stat AS e WHERE e.error = 'EXECABORT')) IS 1,
      'warning', NULL) AS severity,
    CASE WHEN g.node IS NOT NULL THEN 'renamed' WHEN l.permissions = 'allchannels' THEN 'no_channels' END AS "case"
  FROM node AS n
  LEFT JOIN gone AS g ON g.node = n.node
  LEFT JOIN lacking AS l ON l.node = n.node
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
  the monitored servers. Since Redis 7.0, a new user has no channel access by default, so a user line
  without a channel pattern stops the failover on Redis 7.2.11 and 8.6.2, but not on 6.2.6.
  A Sentinel of Valkey 9.0.0 also sends FAILOVER in that transaction, so its user needs +failover. Valkey 9.0.3 and
  9.1.0 do not need that permission. +replicaof does not permit SLAVEOF (Redis 6.2 to 8.8, Valkey 9.1).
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
        on: servers
        run: ACL SETUSER {user} {permissions:words}
      - on: servers
        run: ACL SAVE
cases:
  no_channels:
    impact: "The Sentinels cannot discover each other or agree on a failover."
  renamed:
    blocks: [promotion]
    message: "{server:node} rejects commands that Sentinels need"
    cause: "rename-command has renamed or disabled {commands}"
    impact: "Every failover is aborted unless the Sentinels are configured with the new command names."
    evidence:
      - { source: "{server:node} COMMAND INFO {command}", text: "unknown" }
    fix:
      - advice:
          - text: Save the datasets, because a restart loses the data that is only in memory.
            if: not in files
            on: all.servers
            run: SAVE
          - text: Remove the rename-command lines for {commands} from the config files, and restart the servers one at a
              time, replicas first.
            on: all.servers
            server: restart
            optional: true
          - text: If the master is down, also remove the replicaof line of exactly one replica, so that it starts as the
              master.
          - text: >-
              Alternatively, tell the Sentinels the new name of each renamed command. Replace NEW_NAME with that name.
              The Sentinels repeat a failed failover after twice their failover-timeout.
            on: all.sentinels
            run: SENTINEL SET {name} rename-command {command} {NEW_NAME}
