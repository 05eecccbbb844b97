tests:
  - name: requirepass alone, and masterauth alone
    given:
      authentication:
        - { origin: a, target: a, purpose: replication, variant: saved, result: no_password,
            relation: identical, user: default }
        - { origin: b, target: b, purpose: replication, variant: saved, result: no_password_wanted,
            relation: identical, user: default }
      config_file: [{ node: a, file: /a, cluster_enabled: 1 }, { node: b, file: /b, cluster_enabled: 1 }]
      secret:
        - { origin: /a, name: requirepass, is_set: 1 }
        - { origin: /a, name: masterauth, is_set: 0 }
        - { origin: /b, name: requirepass, is_set: 0 }
        - { origin: /b, name: masterauth, is_set: 1 }
    expect: [{ file: /a, present: requirepass, absent: masterauth }, { file: /b, absent: requirepass }]
  - name: a certificate may authenticate the node, or the node has a replication user
    given:
      authentication:
        - { origin: a, target: a, purpose: replication, variant: saved, result: unknown,
            relation: identical, user: default }
        - { origin: a, target: b, purpose: replication, variant: running, result: no_password,
            relation: failover, user: default }
        - { origin: b, target: b, purpose: replication, variant: saved, result: no_password,
            relation: identical, user: repl }
        - { origin: c, target: c, purpose: replication, variant: saved, result: no_password,
            relation: identical, user: default }
      config_file: [{ node: a, file: /a, cluster_enabled: 1 }, { node: b, file: /b, cluster_enabled: 1 }]
      secret:
        - { origin: /a, name: requirepass, is_set: 1 }
        - { origin: /a, name: masterauth, is_set: 0 }
        - { origin: /b, name: requirepass, is_set: 1 }
        - { origin: /b, name: masterauth, is_set: 0 }
    expect: []
  - name: a user line overrides requirepass, so that neither setting or both are in the file
    given:
      authentication:
        - { origin: a, target: a, purpose: replication, variant: saved, result: no_password,
            relation: identical, user: default }
        - { origin: b, target: b, purpose: replication, variant: saved, result: no_password_wanted,
            relation: identical, user: default }
      config_file: [{ node: a, file: /a, cluster_enabled: 1 }, { node: b, file: /b, cluster_enabled: 1 }]
      secret:
        - { origin: /a, name: requirepass, is_set: 0 }
        - { origin: /a, name: masterauth, is_set: 0 }
        - { origin: /b, name: requirepass, is_set: 1 }
        - { origin: /b, name: masterauth, is_set: 1 }
    expect: []
  - name: a standalone server, and a replica in another deployment
    given:
      authentication:
        - { origin: a, target: a, purpose: replication, variant: saved, result: no_password,
            relation: identical, user: default }
        - { origin: b, target: b, purpose: replication, variant: saved, result: no_password,
            relation: identical, user: default }
      config_file: [{ node: a, file: /a }, { node: b, file: /b, deployment: two }]
      config: [{ origin: /b, name: replicaof }, { origin: /a, name: port }, { origin: live, name: replicaof }]
      secret:
        - { origin: /a, name: requirepass, is_set: 1 }
        - { origin: /a, name: masterauth, is_set: 0 }
        - { origin: /b, name: requirepass, is_set: 1 }
        - { origin: /b, name: masterauth, is_set: 0 }
    expect: [{ file: /b, assumption: null }]
