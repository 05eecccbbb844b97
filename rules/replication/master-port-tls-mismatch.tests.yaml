tests:
  - name: one replica has switched to TLS, one back to plain text, and one uses the right port
    given:
      node: [{ node: m, plain_port: 1, tls_port: 2 }]
      replica_link: [{ node: a, master: m, status: up }, { node: b, master: m, status: down }, { node: c, master: m }]
      replication: [{ node: a, master_port: 1 }, { node: b, master_port: 2 }, { node: c, master_port: 2 }]
      config:
        - { node: a, name: tls-replication, value: "yes", origin: live }
        - { node: b, name: tls-replication, value: "no", origin: live }
        - { node: c, name: tls-replication, value: "yes", origin: live }
        - { node: c, name: tls-replication, value: "no", origin: /redis.conf }
        - { node: c, name: tls-cluster, value: "no", origin: live }
    expect: [{ replica: a, right_port: 2, severity: warning }, { replica: b, right_port: 1, severity: null }]
  - name: the master has only one port
    given:
      node: [{ node: m, plain_port: 1 }, { node: a, plain_port: 1, tls_port: 2 }]
      replica_link: [{ node: a, master: m, status: down }]
      replication: [{ node: a, master_port: 1 }]
      config: [{ node: a, name: tls-replication, value: "yes", origin: live }]
    expect: []
  - name: outside a cluster
    given:
      node: [{ node: m, plain_port: 1, tls_port: 2, cluster_enabled: 0 }]
      replica_link: [{ node: a, master: m, status: down }]
      replication: [{ node: a, master_port: 1 }]
      config: [{ node: a, name: tls-replication, value: "yes", origin: live }]
    expect: [{ replica: a, case: standalone }]
