tests:
  - name: the successor needs a replica, and the old master is behind a firewall
    given:
      outlook:
        - { question: failover, subject: "h:1", node: "h:2", obstacle: rejects_writes, setting: min-replicas-to-write }
        - { question: failover, subject: "h:1", node: "h:1", peer: "h:2", obstacle: no_connection, value: "h:2",
            detail: client }
    expect:
      - { node: "h:1", successor: "h:2", why: client, case: unfit }
      - { node: "h:2", why: too_few_replicas, case: null }
  - name: a newer successor, a small one, and a replica that the Sentinels can't resolve
    given:
      outlook:
        - { question: failover, subject: "h:1", node: "h:1", peer: "h:2", obstacle: cannot_sync, detail: version }
        - { question: failover, subject: "h:1", node: "h:2", obstacle: rejects_writes, setting: maxmemory, value: "9" }
        - { question: failover, subject: "h:1", node: "h:3", obstacle: hidden_replica, value: "db:3", detail: name }
    expect:
      - { node: "h:1", why: version, case: null }
      - { node: "h:2", why: out_of_memory, case: unfit }
      - { node: "h:3", why: name, case: null }
  - name: a cluster without replicas
    given:
      outlook: [{ question: failover, subject: "h:1", node: "h:1", obstacle: no_replica }]
    expect: [{ case: no_replica }]
  - name: a passed check, a gap, a present fault and another question
    given:
      outlook:
        - { question: failover, subject: "h:1", node: "h:1" }
        - { question: failover, subject: "h:2", node: "h:2", gap: settings_denied }
        - { question: failover, subject: "h:3", node: "h:3", obstacle: no_candidate }
        - { question: restart, subject: "h:4", node: "h:4", obstacle: rejects_writes }
    expect: []
