title: A replica uses a master port that does not match tls-replication
severity: error
basis: observation
applies: ">=6.0"
obstacles: [cannot_sync]
key: [replica]
subjects: { replica: from, master: to }
topics: [tls-replication, replicaof]
sql: |
  SELECT l.node AS replica, l.master AS master, c.value AS tls, r.master_host AS host, r.master_port AS port,
    IIF(c.value = 'yes', m.tls_port, m.plain_port) AS right_port, IIF(l.status = 'up', 'warning', NULL) AS severity,
    IIF(m.cluster_enabled = 0, 'standalone', NULL) AS "case"
  FROM replica_link AS l
  CROSS JOIN replication AS r ON r.node = l.node
  CROSS JOIN config AS c ON c.node = l.node AND c.origin = 'live' AND c.name = 'tls-replication'
  CROSS JOIN node AS m ON m.node = l.master AND r.master_port = IIF(c.value = 'yes', m.plain_port, m.tls_port)
  WHERE right_port IS NOT NULL
message: >-
  {replica:node} connects to port {port} of its master, but must use port {right_port} because tls-replication is set to
  "{tls}"
impact: "An existing replication link keeps working, but the replica cannot reconnect."
explain: |
  CONFIG SET tls-replication changes the protocol of the next connection to the master, but not its port (Redis 7.2.11
  and 8.8.0, Valkey 9.1.0). In a cluster, Redis picks the port again after CLUSTER REPLICATE, but Valkey ignores that
  command if the master stays the same. Before 7.2, tls-replication and tls-cluster must have the same value.
breaks: [replication, saved_settings]
explains: [auth/clients-fail-tls]
evidence: [{ node: replica, config: tls-replication }, { node: replica, info: master_port }]
falsepositives: ["A proxy between the two servers adds or removes TLS."]
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/security/encryption/"]
fix:
  - advice:
      - text: >-
          On versions before 7.2, first set tls-cluster to "{tls}". On all versions, save the configuration and restart
          the replica, so that it connects to port {right_port}.
        on: replica
        run: CONFIG REWRITE
      - on: replica
        server: restart
cases:
  standalone:
    fix:
      - advice:
          - text: Enable tls-replication, so that the replica uses TLS on this port. This fails unless tls-cert-file,
              tls-key-file and tls-ca-cert-file are set on the replica.
            if: tls = no
            on: replica
            set: tls-replication yes
          - text: Only if the data and the password may cross the network unencrypted, use the plain port instead.
            if: tls = no
            on: replica
            run: REPLICAOF {host} {right_port}
            optional: true
          - on: replica
            run: CONFIG REWRITE
          - text: Point the replica at port {right_port}. If you use Sentinels, point them at that port too, and set
              their tls-replication to "{tls}".
            if: tls = yes
            on: replica
            run: REPLICAOF {host} {right_port}
          - on: replica
            run: CONFIG REWRITE
