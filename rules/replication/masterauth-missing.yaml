title: A replica cannot sync because masterauth is not set
severity: critical
basis: observation
fix_kind: repair
proved_by_files: true
obstacles: [no_candidate, link_refused]
key: [replica]
subjects: { replica: from, master: to }
sql: |
  SELECT c.origin AS replica, c.target AS master, c.purpose AS purpose, c.layer AS layer, c.result AS result,
    c.since_seconds AS since_seconds, c.since_seconds AS down_seconds, c.source AS source, c.text AS text,
    f.file AS file, p.file AS master_file, MAX(own.is_set) AS has_password
  FROM broken_connection AS c
  LEFT JOIN config_file AS f ON f.node = c.origin
  LEFT JOIN secret AS p ON p.node = c.target AND p.name = 'requirepass' AND p.is_set = 1 AND p.file IS NOT NULL
  LEFT JOIN secret AS own ON own.origin = f.file AND own.name = 'requirepass'
  WHERE c.purpose = 'replication' AND c.result = 'no_password'
  GROUP BY c.origin
message: "{replica:node} cannot sync"
cause: "{master:node} requires a password and the replica has no masterauth"
impact: "The replica receives no writes, and may not be promoted."
explain: |
  A replica fetches its data over an ordinary client connection to its master. requirepass is the password that a node
  requires from clients; masterauth is the password that it sends when it connects to a master itself. Setting only
  requirepass locks the replicas out. Established replication links stay open, so the problem appears only when a link
  breaks or a replica restarts. CLUSTER NODES and cluster_state look healthy throughout, because the cluster bus between
  the nodes uses no password. The replica keeps reconnecting. Version 7.0.15 retries without a delay (3,500 connections
  per second), and older versions retry once per second.
  To check manually: INFO replication on the replica shows master_link_status:down, CONFIG GET masterauth there is
  empty, and its log repeats "NOAUTH Authentication required". Roles change in a cluster, so every node needs both
  settings, with the same password.
breaks: [saved_passwords, replication_login, sessions]
explains: [auth/password-not-on-every-node, auth/logins-refused]
evidence:
  - { source: "{source}", text: "{text}" }
  - { node: replica, config: masterauth }
  - { node: replica, info: master_link_status }
  - { node: replica, info: master_link_down_since_seconds }
  - { node: master, config: requirepass }
  - { node: master, info: errorstat_NOAUTH }
falsepositives:
  - "The link is still up, so nothing has failed yet (see masterauth-latent)."
  - "The default user of the master requires no password (ACL nopass) although requirepass has a value."
references:
  - "redis/redis#4667"
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
  - "src/replication.c"
fix:
  - title: "set the same passwords on all nodes (masterauth, then requirepass), and persist them"
    risk: disruptive
    procedure: align-passwords
  - advice:
      - text: >-
          Set masterauth, replacing MASTER_PASSWORD with the master's password. Every node of the shard needs this
          setting, because a failover changes the roles.
        on: replica.shard
        set: masterauth {MASTER_PASSWORD}
cases:
  capture:
    basis: observation
    # The replica reconnects so often that the connections can overload the network.
    explains: [auth/logins-refused]
    may_cause: [network/packet-loss, network/high-latency]
    sql: |
      SELECT COALESCE(l.replica, l.client) AS replica, l.node AS master, l.count AS attempts,
        l.per_second AS per_second, CAST(l.seconds AS INTEGER) AS seconds,
        l.first_frame AS first_frame, l.first_at AS first_at, l.stream AS stream,
        l.last_frame AS last_frame, l.is_over AS is_over
      FROM traffic_login AS l
      WHERE l.is_replica = 1 AND l.outcome = 'no_password'
        -- A replica's port is unknown on connections that began before the capture.
        -- To avoid reporting a replica twice, prefer connections from the same host whose port is known.
        AND (l.replica IS NOT NULL OR NOT EXISTS (
          SELECT 1 FROM traffic_login AS k
          WHERE k.client = l.client AND k.node = l.node AND k.outcome = l.outcome AND k.replica IS NOT NULL
        ))
    message: >-
      {replica:node} tries to sync with {master:node} without a password ({attempts:plural(attempt)}, first in frame
      {first_frame})
    evidence:
      - source: "{replica:node} to {master:node}"
        text: "{attempts:plural(attempt)} in {seconds:duration}, {per_second:number} per second"
      - source: "{replica:node} to {master:node}, {first_at}"
        text: "PSYNC returned -NOAUTH: frame {first_frame}, tcp.stream eq {stream}"
    fix:
      - advice:
          - text: >-
              Set masterauth, replacing MASTER_PASSWORD with the master's password. Every node of the shard needs this
              setting, because a failover changes the roles.
            on: replica.shard
            set: masterauth {MASTER_PASSWORD}
