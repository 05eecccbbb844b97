tests:
  - name: a cluster client meets a standalone replica
    given:
      complaint: [{ symptom: cannot-start }]
      node: [{ node: "h:1", seed: 1, state: answered, role: replica, cluster_enabled: 0 }]
    expect: [{ what: standalone, severity: warning }, { what: replica }, { what: no_sentinel }]
  - name: a TLS handshake fails on a plaintext port
    given:
      complaint: [{ symptom: tls-handshake }]
      node: [{ node: "h:1", seed: 1 }]
      client_route: [{ source: seed, node: "h:1", result: ok }]
    expect: [{ what: plain_port, severity: warning }]
  - name: the server has a plaintext port and a TLS port
    given:
      complaint: [{ symptom: tls-handshake }]
      node: [{ node: "h:1", seed: 1, tls_port: 2 }]
      client_route: [{ source: seed, node: "h:1", result: ok }]
    expect: []
  - name: a TLS port requires client certificates, and its certificate lacks the host
    given:
      complaint: [{ symptom: certificate-name }]
      node: [{ node: "h:1", seed: 1 }]
      client_route: [{ source: seed, node: "h:1", result: ok, endpoint: h, addresses: db, certificate_fits: 0 }]
      config: [{ node: "h:1", name: tls-auth-clients, value: "yes" }, { node: "h:1", name: timeout, value: "0" }]
    expect: [{ what: tls_port }, { what: certificate, severity: warning }, { name: tls-auth-clients, severity: null }]
  - name: a password is sent to a server that has none, and a command is renamed
    given:
      complaint: [{ symptom: auth-without-password, command: config|get }]
      node: [{ node: "h:1", seed: 1, auth_required: 0 }]
      missing_command: [{ node: "h:1", command: config }]
    expect: [{ what: no_password }, { what: no_command }]
  - name: the seeds belong to two clusters
    given:
      complaint: [{ node: "h:1" }]
      node: [{ node: "h:1", seed: 1, slots_owned: 9, cluster_enabled: 1 }, { node: "h:2", seed: 1, slots_owned: 9 }]
      unknown_member: [{ observer: "h:1", node: "h:2" }, { observer: "h:2", node: "h:1" }]
    expect: [{ what: two_clusters }, { what: not_empty }]
  - name: keyspace events are off on one master, and the other has no subscriber
    given:
      complaint: [{ symptom: missing-key-events }]
      config:
        - { node: "h:1", name: notify-keyspace-events, value: "x" }
        - { node: "h:2", name: notify-keyspace-events, value: "Ex" }
      shard: [{ master: "h:1" }, { master: "h:2" }]
      info: [{ node: "h:1", field: pubsub_patterns, value: "1" }, { node: "h:2", field: pubsub_patterns, value: "0" }]
    expect: [{ node: "h:1", what: setting, severity: warning }, { node: "h:2", what: no_subscriber }]
