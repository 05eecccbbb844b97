tests:
  - name: the bus always verifies the certificate, a master only with tls-auth-clients
    given:
      node: [{ node: a, cluster_enabled: 1 }, { node: b }, { node: c }, { node: d, cluster_enabled: 1 }]
      certificate:
        [{ node: a, client_auth: 0 }, { node: b, client_auth: 0 }, { node: c, client_auth: 0 },
          { node: d, client_auth: 1 }]
      config:
        - { node: a, name: tls-cluster, value: "yes", origin: live }
        - { node: a, name: tls-auth-clients, value: "no", origin: live }
        - { node: a, name: tls-client-cert-file, value: "", origin: live }
        - { node: a, name: tls-client-cert-file, value: /c.crt, origin: /redis.conf }
        - { node: b, name: tls-replication, value: "yes", origin: live }
        - { node: b, name: tls-auth-clients, value: optional, origin: live }
        - { node: b, name: tls-cluster, value: "no", origin: live }
        - { node: c, name: tls-replication, value: "yes", origin: live }
        - { node: c, name: tls-auth-clients, value: "no", origin: live }
        - { node: d, name: tls-cluster, value: "yes", origin: live }
        - { node: b, name: tls-cert-file, value: /old.crt, origin: /redis.conf }
        - { node: a, name: tls-cert-file, value: /other.crt, origin: live }
        - { node: b, name: tls-cert-file, value: /s.crt, origin: live }
    expect: [{ node: a, setting: tls-cluster }, { node: b, setting: tls-replication, cert_file: /s.crt }]
  - name: a separate client certificate, no TLS between the nodes, and no cluster
    given:
      node: [{ node: a, cluster_enabled: 1 }, { node: b, cluster_enabled: 1 }, { node: c, cluster_enabled: 0 }]
      certificate: [{ node: a, client_auth: 0 }, { node: b, client_auth: 0 }, { node: c, client_auth: 0 }]
      config:
        - { node: a, name: tls-cluster, value: "yes", origin: live }
        - { node: a, name: tls-client-cert-file, value: /c.crt, origin: live }
        - { node: b, name: tls-cluster, value: "no", origin: live }
        - { node: b, name: tls-cluster, value: "yes", origin: /redis.conf }
        - { node: b, name: appendonly, value: "yes", origin: live }
        - { node: c, name: tls-cluster, value: "yes", origin: live }
    expect: []
