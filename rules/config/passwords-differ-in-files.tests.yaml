tests:
  - name: one of three has another masterauth, beside another deployment
    given:
      authentication:
        - { origin: c, target: a, purpose: replication, variant: saved, result: wrong_password, user: default }
        - { origin: c, target: b, purpose: replication, variant: saved, result: wrong_password, user: default }
      config_file:
        - { node: a, file: /a, cluster_enabled: 1, complete: 1 }
        - { node: b, file: /b, cluster_enabled: 1, complete: 1 }
        - { node: c, file: /c, cluster_enabled: 1, complete: 1 }
        - { node: x, file: /x, cluster_enabled: 1, complete: 1, deployment: other }
        - { node: y, file: /y, cluster_enabled: 1, complete: 1, deployment: other }
      runs_from: [{ node: z, origin: /z }]
      secret:
        - { origin: /a, file: /a, line: 1, name: masterauth }
        - { origin: /c, file: /c, line: 4, name: requirepass }
        - { origin: /c, file: /c, line: 5, name: masterauth }
    expect: [{ node: c, targets: 2, target: a, name: masterauth, place: "/c:5" }]
  - name: one of three requires another password
    given:
      authentication:
        - { origin: a, target: c, purpose: replication, variant: saved, result: wrong_password, user: default }
        - { origin: b, target: c, purpose: replication, variant: saved, result: wrong_password, user: default }
      config_file:
        - { node: a, file: /a, cluster_enabled: 1, complete: 1 }
        - { node: b, file: /b, cluster_enabled: 1, complete: 1 }
        - { node: c, file: /c, cluster_enabled: 1, complete: 1 }
    expect: [{ node: c, targets: 2, name: requirepass }]
  - name: other results, users, purposes and variants
    given:
      authentication:
        - { origin: a, target: b, purpose: replication, variant: saved, result: accepted, user: default }
        - { origin: a, target: a, purpose: replication, variant: saved, result: wrong_password, user: default }
        - { origin: a, target: b, purpose: replication, variant: saved, result: wrong_password, user: repl }
        - { origin: a, target: b, purpose: migration, variant: saved, result: wrong_password, user: default }
        - { origin: a, target: b, purpose: replication, variant: running, result: wrong_password, user: default }
      config_file:
        - { node: a, file: /a, cluster_enabled: 1, complete: 1 }
        - { node: b, file: /b, cluster_enabled: 1, complete: 1 }
    expect: []
  - name: the other file is in use, incomplete, or not of a cluster node
    given:
      authentication:
        - { origin: a, target: b, purpose: replication, variant: saved, result: wrong_password, user: default }
        - { origin: a, target: c, purpose: replication, variant: saved, result: wrong_password, user: default }
        - { origin: a, target: d, purpose: replication, variant: saved, result: wrong_password, user: default }
        - { origin: b, target: a, purpose: replication, variant: saved, result: wrong_password, user: default }
      config_file:
        - { node: a, file: /a, cluster_enabled: 1, complete: 1 }
        - { node: b, file: /b, cluster_enabled: 1, complete: 1 }
        - { node: c, file: /c, cluster_enabled: 1, complete: 0 }
        - { node: d, file: /d, cluster_enabled: 0, complete: 1 }
      runs_from: [{ node: b, origin: /b }]
    expect: []
