tests:
  - name: one node rejects the password of the others because it has none
    given:
      authentication:
        - { origin: clients, target: a, purpose: client, variant: running, result: accepted }
        - { origin: clients, target: b, purpose: client, variant: running, result: no_password_wanted }
        - { origin: clients, target: c, purpose: client, variant: running, result: wrong_password }
      member: [{ node: a }, { node: b }, { node: c }]
      node: [{ node: a }, { node: b }, { node: c }]
    expect: [{ node: b }]
  - name: other purposes and variants
    given:
      authentication:
        - { origin: a, target: b, purpose: replication, variant: running, result: no_password_wanted }
        - { origin: clients, target: b, purpose: client, variant: saved, result: no_password_wanted }
      member: [{ node: a }, { node: b }, { node: c }]
      node: [{ node: a }, { node: b }, { node: c }]
    expect: []
  - name: only a replica that nothing promotes is a warning
    given:
      authentication:
        - { origin: clients, target: a, purpose: client, variant: running, result: no_password_wanted }
        - { origin: clients, target: b, purpose: client, variant: running, result: no_password_wanted }
        - { origin: clients, target: c, purpose: client, variant: running, result: no_password_wanted }
        - { origin: clients, target: d, purpose: client, variant: running, result: no_password_wanted }
      member: [{ node: a, master: m }, { node: b }, { node: c }, { node: d, master: monitored }]
      node:
        - { node: a, origin: predicted, cluster_enabled: 0 }
        - { node: b, origin: predicted, cluster_enabled: 1 }
        - { node: c, origin: observed, cluster_enabled: 0 }
        - { node: d, origin: predicted, cluster_enabled: 0 }
      sentinel_monitor: [{ node: s, master: monitored }]
    expect:
      - { node: a, severity: null }
      - { node: b, severity: error }
      - { node: c, severity: null }
      - { node: d, severity: error }
