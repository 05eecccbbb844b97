title: The replication user is missing, is disabled or lacks permissions
severity: critical
basis: observation
fix_kind: choice
applies: ">=6.0"
proved_by_files: true
obstacles: [no_candidate, link_refused]
key: [replica]
subjects: { replica: from, master: to }
optional: [replica_link, server_log]
sql: |
  SELECT c.origin AS replica, c.target AS master, c.purpose AS purpose, c.layer AS layer, c.result AS result,
    c.since_seconds AS since_seconds, c.source AS source, c.text AS text, NULLIF(a.user, 'default') AS user,
    COALESCE(a.user, 'default') AS account, COALESCE(NULLIF(a.user, 'default'), 'replicator') AS wanted,
    d.node IS NOT NULL AS is_odd_user, d.usual AS usual_user,
    (SELECT 'logged' FROM server_log AS l WHERE l.file = c.source) AS "case"
  FROM broken_connection AS c
  LEFT JOIN authentication AS a ON a.origin = c.origin AND a.target = c.target AND a.purpose = c.purpose
    AND a.variant = 'running'
  LEFT JOIN config_drift AS d ON d.node = c.origin AND d.name = 'masteruser' AND c.result = 'unknown_user'
  WHERE c.purpose = 'replication' AND c.result IN ('unknown_user', 'user_off', 'no_permission')
    AND c.origin NOT IN (SELECT k.node FROM replica_link AS k WHERE k.status = 'up')
message: "{replica:node} cannot sync: the user \"{account}\" {result} on the master {master:node}"
impact: "Replication has stopped. The replica's data becomes stale, so promoting it is not safe."
words:
  result:
    unknown_user: does not exist
    user_off: is disabled
    no_permission: lacks replication permissions
explain: |
  A replica authenticates as the ACL user in its masteruser, or as default if that is empty. The user must exist and be
  enabled on the master, and be allowed to run psync and replconf. If you disable the default user, give the
  replicas another user. The master rejects a missing or disabled user with WRONGPASS, as if the password were wrong,
  and a forbidden command with NOPERM. ACL LOG on the master distinguishes these cases.
  With dual-channel replication (Valkey 9.1.0), a full sync also needs the sync command.
  To check manually: run ACL LOG and ACL GETUSER on the master.
breaks: [replication_login, commands, sessions]
explains: [auth/acl-users-drift, clients/rights-missing]
evidence:
  - { node: replica, config: masteruser }
  - { node: replica, info: master_link_status }
  - { source: "{master:node} ACL LIST", text: "{account}: {result}" }
falsepositives:
  - "The link is up, so nothing has failed yet (see replication-user-latent)."
references:
  - "redis/redis#6985"
  - "redis/redis#7180"
  - "bitnami/bitnami-docker-redis#228"
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/security/acl/"
fix:
  - title: "allow the replication user to replicate on every node"
    risk: safe
    procedure: grant-replication
  - advice:
      - text: Allow the user to replicate on every node of the shard.
        if: [result = no_permission, not account = default]
        on: master.shard
        run: ACL SETUSER {account} +psync +sync +replconf +ping
      - on: master.shard
        run: ACL SAVE
      - text: Give the replica the same masteruser as the other nodes.
        if: is_odd_user
        on: replica
        set: masteruser {usual_user}
      - text: Create or enable the user on every node of the shard. Replace MASTER_PASSWORD with the password in
          masterauth.
        if: [not result = no_permission, not account = default, not is_odd_user]
        on: master.shard
        run: ACL SETUSER {account} on >{MASTER_PASSWORD} +psync +sync +replconf +ping
      - on: master.shard
        run: ACL SAVE
      - text: >-
          Create a dedicated replication user on every node of the shard. Replace MASTER_PASSWORD with a password of
          your choice.
        if: account = default
        on: master.shard
        run: ACL SETUSER {wanted} on >{MASTER_PASSWORD} +psync +sync +replconf +ping
      - on: master.shard
        run: ACL SAVE
      - text: Make the replica authenticate as that user.
        if: account = default
        on: replica
        set: masterauth {MASTER_PASSWORD}
      - on: replica
        set: masteruser {wanted}
cases:
  capture:
    basis: observation
    sql: |
      SELECT COALESCE(l.replica, l.client) AS replica, l.node AS master, l.count AS attempts,
        l.first_frame AS first_frame, l.first_at AS first_at, l.stream AS stream,
        l.last_frame AS last_frame, l.is_over AS is_over
      FROM traffic_login AS l
      WHERE l.is_replica = 1 AND l.outcome = 'no_permission'
        -- A replica's port is unknown on connections that began before the capture.
        -- To avoid reporting a replica twice, prefer connections from the same host whose port is known.
        AND (l.replica IS NOT NULL OR NOT EXISTS (
          SELECT 1 FROM traffic_login AS k
          WHERE k.client = l.client AND k.node = l.node AND k.outcome = l.outcome AND k.replica IS NOT NULL
        ))
    message: >-
      {replica:node} authenticates to {master:node} as a user that lacks replication permissions
      ({attempts:plural(attempt)}, first in frame {first_frame})
    evidence:
      - source: "{replica:node} to {master:node}, {first_at}"
        text: "rejected with -NOPERM: frame {first_frame}, tcp.stream eq {stream}"
    fix:
      - advice:
          - text: >-
              Allow the user to replicate. Replace REPLICATION_USER with the replica's masteruser. Every node that can
              become a master needs these permissions.
            on: master.shard
            run: ACL SETUSER {REPLICATION_USER} +psync +sync +replconf +ping
          - on: master.shard
            run: ACL SAVE
  logged:
    message: "{replica:node} authenticates to {master:node} as a user that lacks replication permissions"
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: >-
              Allow the user to replicate. Replace REPLICATION_USER with the replica's masteruser. Every node that can
              become a master needs these permissions.
            on: master.shard
            run: ACL SETUSER {REPLICATION_USER} +psync +sync +replconf +ping
          - on: master.shard
            run: ACL SAVE
