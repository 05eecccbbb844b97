title: A node in protected mode refuses remote connections
severity: error
basis: observation
client_effect: connections_fail
blocks: [promotion]
applies: ">=3.2"
key: [node]
subjects: [node]
sql: |
  SELECT n.node AS node, COALESCE(m.role, 'node') AS role, COALESCE(m.master, MIN(w.master)) AS master,
    -- A server in protected mode does not reveal its role.
    -- Outside a cluster, a discovered server that is not a known master or replica is probably a Sentinel.
    IIF(s.peer IS NOT NULL OR m.node IS NULL AND n.seed = 0
      AND EXISTS (SELECT 1 FROM node AS o WHERE o.cluster_enabled = 0), 'sentinel', NULL) AS "case",
    MIN(c.origin) AS refused,
    MIN(c.source) AS source, IIF(n.state = 'protected', n.node, NULL) AS refuses_us
  FROM node AS n
  LEFT JOIN member AS m ON m.node = n.node
  LEFT JOIN sentinel_peer AS s ON s.peer = n.node
  LEFT JOIN sentinel_master AS w ON w.node = s.node AND w.name = s.name
  -- Protected mode accepts local connections, so a node may accept rcdoctor but still refuse its remote replicas.
  LEFT JOIN broken_connection AS c ON c.target = n.node AND c.purpose = 'replication' AND c.result = 'protected'
  WHERE n.state = 'protected' OR c.target IS NOT NULL
  GROUP BY n.node
message: "{node:node} runs in protected mode and refuses connections from other hosts"
impact: Clients and replicas on other hosts cannot connect.{#cluster} The cluster bus is not affected.{/cluster}
explain: |
  protected-mode is enabled by default. As long as the default user has no password, the server accepts only loopback
  connections and rejects all others with -DENIED. Up to Redis 6.2, a bind directive also turns protected mode off.
  The cluster bus is not protected, so CLUSTER MEET works and CLUSTER NODES shows "connected" on both sides, which makes
  the problem easy to miss.
  Set a password (and a bind address) instead of disabling protected mode.
breaks: [replication, commands, sessions]
evidence:
  - { source: "{refuses_us:node}", text: "DENIED: running in protected mode" }
  - { source: "{source}", text: "{refused} gets DENIED: running in protected mode" }
falsepositives:
  - "The node is for clients on its own host only."
  - "A config file without protected-mode is used with an official container image, in which the default is no."
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/security/"]
fix:
  - advice:
      - text: >-
          Set a password from the server's own host, because the server still accepts local connections. Replace
          NEW_PASSWORD with the password of the other nodes, or with a new one if they have none.
        if: not in files
        shell: "{node.flavour}-cli -p {node.port} CONFIG SET masterauth {NEW_PASSWORD}"
      - shell: "{node.flavour}-cli -p {node.port} CONFIG SET requirepass {NEW_PASSWORD}"
      - shell: env REDISCLI_AUTH={NEW_PASSWORD} {node.flavour}-cli -p {node.port} CONFIG REWRITE
      - text: >-
          Once all servers can be reached, save the password in a file (PASSWORD_FILE). Then set the password on the
          other servers, any Sentinels and the clients.
        if: not in files
        rcdoctor: password {node} --new-password-file {PASSWORD_FILE}
      - text: Set masterauth and requirepass to the same password (NEW_PASSWORD) on all servers. Give that password to
          the clients.
        if: [in files]
        on: all.servers
        set: masterauth {NEW_PASSWORD}
      - on: all.servers
        set: requirepass {NEW_PASSWORD}
      - text: The Sentinels need the same password, or they will consider the servers down.
        if: [in files, node.sentinels]
        on: node.sentinels
        config: sentinel auth-pass {node.group} {NEW_PASSWORD}
cases:
  rejections:
    title: A node in protected mode rejects connections
    severity: warning
    basis: inferred_cause
    rests_on: the count of rejected connections, which gives no reason
    client_effect: none
    sql: |
      SELECT n.node AS node, i.total AS rejected, IIF(i.trend = 'growing', NULL, 'notice') AS severity
      FROM node AS n
      JOIN config AS p ON p.node = n.node AND p.name = 'protected-mode' AND p.value = 'yes' AND p.origin = 'live'
      JOIN counter AS i ON i.node = n.node AND i.name = 'rejected_connections' AND i.total >= 5 AND i.trend <> 'past'
      -- maxclients also increases this counter.
      JOIN client_load AS l ON l.node = n.node AND l.connected * 2 < l.limit_clients
      LEFT JOIN config AS b ON b.node = n.node AND b.name = 'bind' AND b.origin = 'live' AND b.value <> ''
      -- Before 7.0, any bind address turns protected mode off.
      WHERE n.auth_required = 0 AND (b.node IS NULL OR n.version_num >= 70000 AND NOT binds_only_loopback(b.value))
    message: "{node:node} rejects connections, either because of protected mode or because bursts exceed maxclients"
    impact: "Protected mode rejects all clients and replicas on other hosts."
    evidence: [{ node: node, info: rejected_connections }, { node: node, config: protected-mode }]
    fix:
      - advice:
          - text: Run this on a client's host. The reply is DENIED if protected mode is the cause.
            run: PING
          - text: In that case, save a password in a file (PASSWORD_FILE), and set it on the servers and their clients.
            rcdoctor: password {node} --new-password-file {PASSWORD_FILE}
  sentinel:
    title: A Sentinel in protected mode refuses remote connections
    subjects: { node: node, master: shard }
    message: "The Sentinel {node:node} runs in protected mode and refuses connections from other hosts"
    impact: >-
      Clients cannot query the Sentinel for the master, and the other Sentinels cannot get its vote for a failover.
    breaks: [sentinel_quorum]
    fix:
      - advice:
          - text: Add this line to the config file of each Sentinel. If untrusted hosts can reach the port, give all
              Sentinels the same requirepass instead.
            config: protected-mode no
          - text: Then restart the Sentinels one at a time.
            server: restart
            optional: true
  in_files:
    title: Protected mode will refuse remote connections
    basis: observation
    subjects: [node]
    client_effect: none
    optional: [runs_from]
    sql: |
      SELECT f.node AS node, f.file AS file, MIN(a.node) AS refused, a.source AS source, a.address AS address,
        IIF(a.node IS NULL OR f.remote_access = 'protected_since_7', 'warning', NULL) AS severity,
        IIF(f.cluster_enabled IS NULL, 'sentinel', NULLIF(f.remote_access, 'protected')) AS "case"
      FROM config_file AS f
      LEFT JOIN configured_address AS a ON a.server = f.node AND NOT is_loopback(a.address)
        AND NOT is_unspecified(a.address)
      WHERE f.remote_access IN ('protected', 'protected_since_7') AND f.deployment IS NOT NULL
        -- Skip servers that are known only by a loopback address, because remote access may not be intended.
        AND (a.node IS NOT NULL OR NOT is_loopback(f.host) OR f.remote_access = 'protected_since_7')
        AND f.node NOT IN (SELECT r.node FROM runs_from AS r)
      GROUP BY f.node
    message: "{node:node} has no password, so protected mode will refuse all connections except those over loopback"
    impact: "Clients, replicas and Sentinels on other hosts or in other containers cannot connect."
    evidence:
      - { source: "{file}", text: "protected mode is on, and requirepass is not set" }
      - { source: "{source}", text: "{refused} connects to {address}" }
  protected_since_7:
    title: A server listens on a network address without a password
    message: "{node:node} listens on a network address, and has no password"
    impact: >-
      In Valkey and in Redis 7.0 or later, protected mode refuses all remote clients and replicas. In older versions,
      anyone on the network can run commands.
  capture:
    basis: observation
    subjects: { node: node, client: about }
    sql: |
      SELECT l.client AS client, l.node AS node, SUM(l.count) AS connections, MIN(l.first_frame) AS first_frame,
        l.stream AS stream, l.is_over AS is_over,
        (SELECT MAX(o.last_frame) FROM traffic_login AS o WHERE o.node = l.node AND o.outcome = l.outcome) AS last_frame
      FROM traffic_login AS l
      WHERE l.outcome = 'protected'
      GROUP BY l.node
    message: >-
      {node:node} runs in protected mode and refused {connections:plural(connection)}, first from {client} in frame
      {first_frame}
    evidence:
      - { source: "{client} to {node:node}",
          text: "-DENIED before any request: frame {first_frame}, tcp.stream eq {stream}" }
