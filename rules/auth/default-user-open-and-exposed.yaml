title: Anyone on the network can run commands without a password
severity: warning
basis: observation
harm: later
proved_by_files: true
key: [node]
subjects: [node]
optional: [acl_password, acl_user, config, config_file]
sql: |
  SELECT n.node AS node, n.host AS host
  FROM node AS n
  JOIN placement AS p ON p.node = n.node AND p.loopback = 0
  -- A scan with --user does not test the default user, but ACL LIST shows that user.
  LEFT JOIN acl_user AS u ON u.node = n.node AND u.user = 'default' AND u.origin = 'live'
  WHERE n.state = 'answered'
    AND COALESCE(n.auth_required = 0, u.is_on AND u.nopass AND u.dangerous)
    AND NOT (is_unix_socket(n.node) AND COALESCE(n.plain_port, n.tls_port) IS NULL)
    -- A server with only a TLS port requires a client certificate, unless tls-auth-clients allows other clients.
    AND NOT (n.plain_port IS NULL AND n.tls_port IS NOT NULL AND n.node IN (
      SELECT c.node FROM config AS c WHERE c.name = 'tls-auth-clients' AND c.origin = 'live' AND c.value = 'yes'))
    -- A config file without a password does not expose the server if bind or protected mode blocks remote clients.
    AND NOT EXISTS (SELECT 1 FROM config_file AS f WHERE f.node = n.node AND n.origin = 'predicted'
      AND f.remote_access IN ('loopback', 'protected', 'protected_since_7'))
    -- Skip nodes that do have a password. Such a node may have accepted rcdoctor's client certificate instead of AUTH.
    AND n.node NOT IN (SELECT p.node FROM acl_password AS p WHERE p.user = 'default' AND p.origin = 'live')
message: "{node:node} accepts commands from the network without a password"
impact: >-
  Anyone who can reach the address can read or delete all data, change the configuration, and write files as the
  server's OS user.
explain: |
  The default user has no password, and the node listens on an address that other hosts can reach. Attackers scan entire
  networks for such servers, and use CONFIG SET dir and SAVE, or a module, to get a shell on the host. protected-mode
  guards a server without a password (up to 6.2, only without a bind address). It is often disabled so that a replica
  or a container can connect. Once a password is set, protected mode has no effect and can stay enabled. Set
  masterauth on every node first, then requirepass. Otherwise the replicas cannot authenticate to their masters.
evidence:
  - { source: "{node:node}", text: "the default user needs no password" }
  - { node: node, config: requirepass }
  - { node: node, config: bind }
falsepositives:
  - "A test environment on loopback addresses, or a server that listens only on a Unix socket."
  - "A deliberately isolated network, such as that of a container. Mute the finding with that reason."
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/security/"]
fix:
  - advice:
      - text: >-
          Save the password in a file, and set it on all servers, replicas and Sentinels. Replace PASSWORD_FILE with
          the path of that file.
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
      - text: If Sentinels monitor these servers, give them that password with "sentinel auth-pass", or they will
          consider the servers down.
        if: [in files, not in cluster, not node.sentinels]
cases:
  protected_mode_off:
    title: Protected mode is off and there is no password
    basis: observation
    optional: [acl_password]
    sql: |
      SELECT n.node AS node, IIF(b.value = '', '*', b.value) AS bind
      FROM node AS n
      JOIN config AS m ON m.node = n.node AND m.name = 'protected-mode' AND m.origin = 'live' AND m.value = 'no'
      JOIN config AS b ON b.node = n.node AND b.name = 'bind' AND b.origin = 'live'
      WHERE n.state = 'answered' AND n.auth_required = 0
        AND n.node NOT IN (SELECT p.node FROM acl_password AS p WHERE p.user = 'default' AND p.origin = 'live')
        AND NOT binds_only_loopback(b.value)
        AND NOT (is_unix_socket(n.node) AND COALESCE(n.plain_port, n.tls_port) IS NULL)
        AND NOT (n.plain_port IS NULL AND n.tls_port IS NOT NULL AND n.node IN (
          SELECT c.node FROM config AS c WHERE c.name = 'tls-auth-clients' AND c.origin = 'live' AND c.value = 'yes'))
    message: >-
      {node:node} accepts network connections (bind is "{bind}") with no password and with protected mode disabled
    evidence:
      - { node: node, config: protected-mode }
      - { node: node, config: bind }
      - { node: node, config: requirepass }
    fix:
      - advice:
          - text: >-
              Save the password in a file, and set it on all servers, replicas and Sentinels. Replace PASSWORD_FILE with
              the path of that file.
            if: not in files
            rcdoctor: password {node} --new-password-file {PASSWORD_FILE}
          - text: Set masterauth and requirepass to the same password (NEW_PASSWORD) on all servers. Give that password
              to the clients.
            if: [in files]
            on: all.servers
            set: masterauth {NEW_PASSWORD}
          - on: all.servers
            set: requirepass {NEW_PASSWORD}
          - text: The Sentinels need the same password, or they will consider the servers down.
            if: [in files, node.sentinels]
            on: node.sentinels
            config: sentinel auth-pass {node.group} {NEW_PASSWORD}
          - text: If Sentinels monitor these servers, give them that password with "sentinel auth-pass", or they will
              consider the servers down.
            if: [in files, not in cluster, not node.sentinels]
          - text: Turn protected-mode back on only after the password is set. Without a password, protected mode rejects
              all remote clients and replicas.
  reported:
    title: A server is configured to replicate from a public internet address
    basis: observation
    harm: now
    breaks: [replication]
    sql: |
      SELECT r.node AS node, r.peer AS peer, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'follows-internet'
    message: "{node:node} tries to replicate from {peer}, a public internet address"
    impact: "The server rejects writes, and the remote master can replace all of its data."
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: If that address is not yours, an attacker has reconfigured the server. Close the port to untrusted
              hosts, and set a password.
          - text: If an attacker has reconfigured the server, treat the host or container as compromised, and restore
              the data from a backup.
  follows_stranger:
    title: An open server tries to replicate from a public internet address
    severity: critical
    basis: observation
    harm: now
    client_effect: writes_fail
    key: [node, peer]
    breaks: [replication]
    sql: |
      -- A scan lists every master as a node, except one whose address an attacker may have set.
      SELECT l.node AS node, l.master AS peer
      FROM replica_link AS l
      JOIN node AS n ON n.node = l.node AND n.origin = 'observed' AND n.auth_required = 0
      WHERE is_public_address(l.master) AND l.master NOT IN (SELECT m.node FROM node AS m)
    message: "{node:node} has no password, and is configured to replicate from {peer}, a public internet address"
    impact: "The server rejects writes, and the remote master can replace all of its data."
    evidence:
      - { node: node, info: master_host }
      - { node: node, info: master_link_status }
      - { node: node, config: requirepass }
    fix:
      - advice:
          - text: If that address is not yours, an attacker has reconfigured the server. Don't connect to the address.
              Close the server's port to untrusted hosts.
          - text: If an attacker set the address, stop the replication. If the server was a replica before, point it at
              its own master instead.
            run: REPLICAOF NO ONE
          - text: Set a password, treat the host or container as compromised, and check the data against a backup.
  in_files:
    basis: observation
    optional: [runs_from]
    sql: |
      SELECT f.node AS node FROM config_file AS f
      WHERE f.remote_access = 'open' AND f.deployment IS NOT NULL AND f.cluster_enabled IS NOT NULL
        AND f.node NOT IN (SELECT r.node FROM runs_from AS r)
  sentinel_file:
    title: A Sentinel accepts commands from the network without a password
    basis: observation
    sql: |
      SELECT m.node AS node, MIN(f.file) AS file
      FROM sentinel_monitor AS m
      JOIN config_file AS f ON f.node = m.node
      WHERE m.admits_all = 1
      GROUP BY m.node
    message: "The Sentinel {node:node} has no password, and protected mode is off"
    impact: "Anyone who can reach the Sentinel's port can force a failover or send clients to another server."
    evidence: [{ source: "{file}", text: "no requirepass" }]
    fix:
      - advice:
          - text: >-
              Choose a Sentinel password, and give it to the clients first. Then add this line to the config file of
              every Sentinel, replacing SENTINEL_PASSWORD with that password.
            config: requirepass {SENTINEL_PASSWORD}
