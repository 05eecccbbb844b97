tests:
  - name: a missing, a disabled and a restricted user
    given:
      authentication:
        - { origin: a, target: b, purpose: replication, variant: running, result: unknown_user,
            relation: failover, user: repl }
        - { origin: b, target: a, purpose: replication, variant: running, result: user_off,
            relation: failover, user: default }
        - { origin: c, target: a, purpose: replication, variant: running, result: no_permission,
            relation: failover, user: repl }
    expect: [{ node: a, target: b, user: repl }, { node: b, account: default, user: null }, { node: c }]
  - name: a link that is already down is left to another rule
    given:
      authentication:
        - { origin: a, target: b, purpose: replication, variant: running, result: user_off,
            relation: failover, user: repl }
        - { origin: a, target: c, purpose: replication, variant: running, result: user_off,
            relation: failover, user: repl }
        - { origin: c, target: b, purpose: replication, variant: running, result: user_off,
            relation: failover, user: repl }
      replica_link: [{ node: a, master: b, status: down }, { node: c, master: b, status: up }]
    expect: [{ node: a, targets: 1, target: c }, { node: c, target: b }]
  - name: other results, purposes, variants and shards
    given:
      authentication:
        - { origin: a, target: c, purpose: replication, variant: running, result: unknown,
            relation: failover, user: repl }
        - { origin: s, target: b, purpose: sentinel_server, variant: running, result: user_off,
            relation: failover, user: repl }
        - { origin: a, target: b, purpose: replication, variant: saved, result: user_off,
            relation: failover, user: repl }
        - { origin: d, target: b, purpose: replication, variant: running, result: unknown_user,
            relation: other_shard, user: repl }
    expect: []
