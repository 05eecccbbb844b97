title: A client keeps getting permission errors
severity: error
basis: observation
client_effect: requests_fail
blocks: [promotion]
applies: ">=6.0"
key: [node, user, reason]
subjects: [node]
topics: [NOPERM, EXECABORT, script_rejected]
optional: [acl_user]
tables:
  # Some client libraries cannot start without these commands, while other libraries ignore a NOPERM reply.
  preliminary:
    columns: [command]
    rows: [[COMMAND], [COMMAND INFO], [CLUSTER SHARDS], [CLUSTER INFO], [CLIENT SETNAME], [CLIENT ID], [CLIENT INFO],
      [CONFIG GET], [INFO], [ROLE]]
confirm: 2s
sql: |
  WITH refused AS (
    SELECT l.node AS node, l.user AS user, l.reason AS reason, SUM(l.count) AS refusals,
      MIN(l.client_host) AS client_host, MIN(l.age_seconds) AS age_seconds,
      MIN(REPLACE(UPPER(l.object), '|', ' ') IN (SELECT p.command FROM preliminary AS p)) AS tolerable,
      -- Prefix each command with its number of denials, so that MAX picks the most frequently denied command.
      SUBSTR(MAX(PRINTF('%020d', l.count) || l.object), 21) AS command
    FROM acl_log AS l
    -- Skip Sentinels, because a denied PUBLISH between Sentinels is harmless.
    -- The rule sentinel/peer-refused checks the permissions that Sentinels need.
    JOIN node AS n ON n.node = l.node AND n.role IS NOT 'sentinel'
    WHERE l.reason <> 'auth' AND l.age_seconds < 600 AND l.user IS NOT n.user
      -- Skip replication commands, which the rule replication-user-noperm covers.
      -- Also skip CLIENT SETINFO and CLIENT CAPA, which are optional for client libraries.
      AND COALESCE(l.object, '') NOT IN ('psync', 'sync', 'replconf', 'client|setinfo', 'client|capa')
      -- Skip commands that the user is now allowed to run, because ACL LOG keeps old entries.
      AND NOT EXISTS (SELECT 1 FROM acl_user AS u WHERE u.node = l.node AND u.user = l.user AND u.origin = 'live'
        AND l.reason = 'command' AND ' ' || u.commands LIKE '% +' || l.object)
    GROUP BY l.node, l.user, l.reason
    -- A person gives up after a few denied commands, so 20 denials suggest an application.
    -- ACL LOG has a separate entry for each denied key or channel, so add up those entries.
    HAVING MAX(l.count) >= 20 OR l.reason <> 'command' AND SUM(l.count) >= 20
      -- A cluster client cannot start without the slot map, so even three denied requests for the map are a problem.
      OR n.cluster_enabled = 1
        AND MAX(l.count * (l.object IN ('cluster|slots', 'cluster|shards'))) >= MAX(3, MAX(l.count))
  )
  SELECT r.node AS node, r.user AS user, r.reason AS reason, r.refusals AS refusals, r.command AS command,
    r.client_host AS client_host, CAST(r.age_seconds AS INTEGER) AS age_seconds,
    IIF(q.node IS NOT NULL OR r.reason = 'command' AND r.tolerable, 'warning', NULL) AS severity,
    is_dangerous(r.command) AS dangerous,
    CASE r.reason WHEN 'channel' THEN 'channels' WHEN 'key' THEN 'keys' ELSE 'commands' END AS what
  FROM refused AS r
  LEFT JOIN past_failure AS q ON (q.node, q.name, q.client) = (r.node, r.reason, r.user)
message: "{node:node} denied {refusals:number} requests from user \"{user}\" (last denied {age_seconds:duration} ago)"
cause: "the user's ACL rules did not allow the requested {what}"
impact: >-
  The requests fail with NOPERM.{#cluster} A cluster client can't start without permission to run CLUSTER
  SLOTS.{/cluster}
words:
  what: { channels: channels, keys: keys, commands: commands }
explain: |
  The user exists and is authenticated, but its rules do not allow the command, the key or the channel. Since 7.0, new
  users have no channel access unless acl-pubsub-default grants it. "+@all" covers commands only. Cluster clients need
  more than the commands of the application: they request the slot map (CLUSTER SLOTS or SHARDS), and send READONLY to
  replicas and ASKING during a reshard. ACL LOG shows the command, user and client of each denied request.
breaks: [commands]
explains: [auth/acl-users-drift, clients/client-not-cluster-aware]
evidence:
  - source: "{node:node} ACL LOG"
    text: "reason={reason}, {command}, user {user} from {client_host}, {refusals:number} times"
falsepositives:
  - "The user that rcdoctor itself uses (see tool-user-lacks-rights)."
  - "A user that is denied on purpose, with a client that keeps retrying."
  - "A replica whose user lacks replication permissions (see replication-user-noperm)."
references:
  - "https://redis.io/docs/latest/commands/acl-log/"
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/security/acl/"
fix:
  - advice:
      - text: See which commands, keys or channels were refused.
        run: ACL LOG 10
      - text: If the application needs the command, grant it on all nodes.
        if: [what = commands, not dangerous]
        on: all.servers
        run: ACL SETUSER {user} +{command}
      - if: command = cluster|slots cluster|shards
        on: all.servers
        run: ACL SETUSER {user} +cluster|slots +cluster|shards +readonly +asking
      - on: all.servers
        run: ACL SAVE
      - text: Grant only the subcommands that cluster clients need.
        if: [what = commands, command = cluster]
        on: all.servers
        run: ACL SETUSER {user} +cluster|slots +cluster|nodes +cluster|info +readonly +asking
      - on: all.servers
        run: ACL SAVE
      - text: >-
          Find out why the client sends "{command}". Granting that command would put the server at risk, so remove it
          from the application, or use a separate user for administration.
        if: [what = commands, dangerous, not command = cluster]
      - text: Set KEY_PATTERN to a pattern that matches the application's keys, and grant access on all nodes.
        if: what = keys
        on: all.servers
        run: ACL SETUSER {user} ~{KEY_PATTERN}
      - on: all.servers
        run: ACL SAVE
      - text: Set CHANNEL_PATTERN to a pattern that matches the application's channels, and grant access on all nodes.
        if: what = channels
        on: all.servers
        run: ACL SETUSER {user} &{CHANNEL_PATTERN}
      - on: all.servers
        run: ACL SAVE
cases:
  capture:
    basis: observation
    key: [client, node]
    optional: [flow, traffic_login]
    subjects: { node: node, client: about }
    topics: []
    sql: |
      WITH working AS MATERIALIZED (
        SELECT f.client_host AS client, MAX(f.last_frame) AS last_frame FROM flow AS f WHERE f.served > 0
        GROUP BY f.client_host
      ),
      ended AS MATERIALIZED (
        SELECT DISTINCT f.client_host AS client, f.last_refused AS command FROM flow AS f
        WHERE f.last_refused IS NOT NULL
      )
      SELECT e.client AS client, e.node AS node, SUM(e.count) AS count, MIN(e.first_frame) AS first_frame,
        GROUP_CONCAT(DISTINCT e.command) AS commands, e.user AS acl_user, COALESCE(e.user, 'NAME') AS user,
        -- Format the denied commands as rules for ACL SETUSER, such as +cluster|slots.
        GROUP_CONCAT(DISTINCT IIF(e.command = '(unknown)' OR e.denied IN ('key', 'channel', 'unknown')
          OR is_dangerous(e.command), NULL, '+' || REPLACE(LOWER(e.command), ' ', '|'))) AS grant,
        GROUP_CONCAT(DISTINCT IIF(is_dangerous(e.command), e.command, NULL)) AS dangerous,
        MAX(e.last_frame) AS last_frame, MIN(e.is_over) AS is_over
      FROM traffic_error AS e
      LEFT JOIN working AS w ON w.client = e.client AND w.last_frame > e.last_frame
      WHERE e.code = 'NOPERM' AND e.command NOT IN ('PSYNC', 'SYNC', 'REPLCONF') AND e.optional IS NOT 1
        -- An unidentified command from a replica's host is probably part of the replication handshake.
        -- Another rule reports replicas that lack permissions.
        AND NOT (e.command = '(unknown)' AND e.client IN (SELECT l.client FROM traffic_login AS l WHERE l.is_replica))
        -- Skip a denied startup command, such as CLIENT SETNAME, if the client continued to work afterwards.
        AND NOT (e.command IN (SELECT p.command FROM preliminary AS p) AND w.client IS NOT NULL
          AND (e.client, e.command) NOT IN (SELECT d.client, d.command FROM ended AS d))
      GROUP BY e.client, e.node, e.user
    message: "{client} was denied permission to run {commands} on {node:node} ({count:plural(NOPERM error)})"
    evidence:
      - { source: "{client} to {node:node}", text: "{commands} returned -NOPERM: frame {first_frame}" }
    fix:
      - advice:
          - text: See which commands, keys or channels were refused.
            run: ACL LOG 10
          - text: Set ACL_USER to the user name shown in the ACL log.
            if: not acl_user
          - text: If the application needs these commands, grant them as an administrator. Repeat this on every node.
            if: grant
            run: ACL SETUSER {ACL_USER} {grant:words}
          - run: ACL SAVE
          - text: >-
              As an administrator, grant the missing permission on every node. Set ACL_RULE to "~pattern" for keys,
              "&pattern" for channels, or "+name" for a command.
            if: [not grant, not dangerous]
            run: ACL SETUSER {ACL_USER} {ACL_RULE}
          - run: ACL SAVE
          - text: >-
              Find out why the client sends {dangerous}. Granting such commands would put the server at risk, so remove
              them from the application, or use a separate user for administration.
            if: dangerous
  application:
    severity: warning
    basis: observation
    suspect: true
    blocks: []
    breaks: []
    explains: []
    key: [node, user, what, command]
    optional: [acl_user]
    sql: |
      WITH refused AS (
        SELECT l.*, c.error, c.command AS named,
          l.object = c.command OR l.object LIKE c.command || '|%' OR c.command LIKE l.object || '|%' AS is_named
        FROM complaint AS c, acl_log AS l JOIN node AS n ON n.node = l.node AND n.role IS NOT 'sentinel'
        WHERE l.reason <> 'auth' AND l.age_seconds < 600 AND l.user = COALESCE(c.user, l.user)
          AND (l.user IS NOT n.user OR l.object = c.command)
          AND COALESCE(l.object, '') NOT IN ('client|setinfo', 'client|capa', 'psync', 'sync', 'replconf')
          AND NOT EXISTS (SELECT 1 FROM acl_user AS u WHERE u.node = l.node AND u.user = l.user AND u.origin = 'live'
            AND l.reason = 'command'
            AND (u.commands = '+@all' OR ' ' || u.commands || ' ' LIKE '% +' || l.object || ' %'))
      )
      SELECT r.node AS node, r.user AS user, r.reason AS reason, r.object AS command, r.count AS refusals,
        r.client_host AS client_host, CAST(r.age_seconds AS INTEGER) AS age_seconds,
        is_dangerous(r.object) AS dangerous,
        CASE r.reason WHEN 'channel' THEN 'channels' WHEN 'key' THEN 'keys' ELSE 'commands' END AS what,
        -- The denial may be about another command than the error, or about another user's client.
        IIF(r.error IS 'NOPERM' AND r.reason = 'command' AND r.is_named = 0 OR EXISTS (SELECT 1 FROM refused AS o
          WHERE o.user <> r.user AND (o.is_named OR r.is_named IS NOT 1)), 'notice', NULL) AS severity
      FROM refused AS r ORDER BY r.is_named IS NOT 1, r.age_seconds
