tests:
  - name: one node has another password, and one requires a password that the others lack
    given:
      authentication:
        - { origin: clients, target: a, purpose: client, variant: running, result: no_password_wanted }
        - { origin: clients, target: b, purpose: client, variant: running, result: wrong_password }
        - { origin: clients, target: c, purpose: client, variant: running, result: no_password }
      member: [{ node: a }, { node: b }, { node: c }]
      node: [{ node: a }, { node: b }, { node: c }]
    expect: [{ node: b, how: other_password, case: null }, { node: c, case: only_here }]
  - name: other purposes and variants
    given:
      authentication:
        - { origin: a, target: b, purpose: replication, variant: running, result: wrong_password }
        - { origin: clients, target: b, purpose: client, variant: saved, result: wrong_password }
      member: [{ node: a }, { node: b }, { node: c }]
      node: [{ node: a }, { node: b }, { node: c }]
    expect: []
  - name: in files, only a replica that nothing promotes is a warning
    given:
      authentication:
        - { origin: clients, target: a, purpose: client, variant: running, result: wrong_password }
        - { origin: clients, target: d, purpose: client, variant: running, result: wrong_password }
      member: [{ node: a, master: m }, { node: d, master: monitored }]
      node:
        - { node: a, origin: predicted, state: answered, cluster_enabled: 0 }
        - { node: d, origin: predicted, state: answered, cluster_enabled: 0 }
      sentinel_monitor: [{ node: s, master: monitored }]
    expect:
      - { node: a, severity: null, case: unmanaged }
      - { node: d, severity: critical }
  - name: a user line overrides requirepass on one node, and repeats it on another
    given:
      authentication:
        - { origin: clients, target: a, purpose: client, variant: running, result: wrong_password }
        - { origin: clients, target: b, purpose: client, variant: running, result: wrong_password }
      member: [{ node: a }, { node: b }, { node: c }]
      node: [{ node: a }, { node: b }, { node: c }]
      secret:
        - { node: a, origin: /r.conf, name: requirepass, value_no: 1 }
        - { node: a, origin: /r.conf, name: masterauth, value_no: 2 }
        - { node: b, origin: /r.conf, name: requirepass, value_no: 1 }
      acl_password:
        - { node: a, origin: /r.conf, user: default, value_no: 2 }
        - { node: a, origin: /r.conf, user: app, value_no: 1 }
        - { node: a, origin: live, user: default, value_no: 1 }
        - { node: b, origin: /r.conf, user: default, value_no: 1 }
    expect: [{ node: a, case: user_line }, { node: b, case: null }]
  - name: one node rejects the password that another one has accepted
    given:
      member: [{ node: a, role: master }, { node: b, role: master }]
      node:
        - { node: a, state: wrong_password, cluster_enabled: 1 }
        - { node: b, state: answered, auth_required: 1, cluster_enabled: 1 }
    expect: [{ node: a, how: refused }]
  - name: no password was given, and only a replica requires one
    given:
      member: [{ node: a, role: replica }, { node: b, role: master }]
      node:
        - { node: a, state: no_password, auth_required: 1, cluster_enabled: 1 }
        - { node: b, state: answered, auth_required: 0, cluster_enabled: 1 }
    expect: [{ node: a, how: refused, case: only_here }]
  - name: every node requires a password, and none was given
    given:
      member: [{ node: a, role: master }, { node: b, role: master }]
      node: [{ node: a, state: no_password, auth_required: 1 }, { node: b, state: no_password, auth_required: 1 }]
    expect: []
  - name: only a Sentinel accepts the given password
    given:
      member: [{ node: a, role: master }, { node: b, role: master }]
      node:
        - { node: a, state: wrong_password, auth_required: 1 }
        - { node: b, state: wrong_password, auth_required: 1 }
        - { node: s, state: answered, auth_required: 1 }
    expect: []
  - name: a rejected password where the other nodes are open means a wrong user
    given:
      member: [{ node: a, role: master }, { node: b, role: master }]
      node: [{ node: a, state: wrong_password }, { node: b, state: answered, auth_required: 0 }]
    expect: []
  - name: two groups of servers outside of clusters
    given:
      member: [{ node: a, role: master }, { node: b, role: master }]
      node:
        - { node: a, state: wrong_password, cluster_enabled: 0 }
        - { node: b, state: answered, auth_required: 1, cluster_enabled: 0 }
    expect: []
