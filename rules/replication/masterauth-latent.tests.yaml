tests:
  - name: a missing, an unwanted and a wrong password
    given:
      authentication:
        - { origin: a, target: b, purpose: replication, variant: running, result: no_password,
            relation: failover, user: default }
        - { origin: a, target: c, purpose: replication, variant: running, result: no_password,
            relation: other_shard, user: default }
        - { origin: b, target: a, purpose: replication, variant: running, result: no_password_wanted,
            relation: failover, user: default }
        - { origin: c, target: a, purpose: replication, variant: running, result: wrong_password,
            relation: current, user: repl }
    expect: [{ node: a, targets: 2, target: b }, { node: b, target: a }, { node: c, user: repl }]
  - name: a link that is already down is left to another rule
    given:
      authentication:
        - { origin: a, target: b, purpose: replication, variant: running, result: no_password,
            relation: failover, user: default }
        - { origin: a, target: c, purpose: replication, variant: running, result: no_password,
            relation: failover, user: default }
        - { origin: c, target: b, purpose: replication, variant: running, result: no_password,
            relation: failover, user: default }
      replica_link: [{ node: a, master: b, status: down }, { node: c, master: b, status: up }]
    expect: [{ node: a, targets: 1, target: c }, { node: c, target: b }]
  - name: other results, purposes and variants, and the replication user of another shard
    given:
      authentication:
        - { origin: a, target: b, purpose: replication, variant: running, result: accepted,
            relation: failover, user: default }
        - { origin: a, target: c, purpose: replication, variant: running, result: unknown,
            relation: failover, user: default }
        - { origin: s, target: b, purpose: sentinel_server, variant: running, result: no_password,
            relation: failover, user: default }
        - { origin: a, target: b, purpose: replication, variant: saved, result: no_password,
            relation: failover, user: default }
        - { origin: d, target: b, purpose: replication, variant: running, result: wrong_password,
            relation: other_shard, user: repl }
    expect: []
