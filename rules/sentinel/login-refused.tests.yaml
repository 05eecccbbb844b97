tests:
  - name: the masters of other groups and other Sentinels do not hide a replica
    given:
      node: &nodes
        - { node: "a:1", state: answered, role: master, auth_required: 1 }
        - { node: "b:1", state: answered, role: master, auth_required: 1 }
        - { node: "c:1", state: answered, role: master, auth_required: 1 }
      sentinel_master: &monitored
        - { node: "s:1", name: cart, master: "a:1" }
        - { node: "t:1", name: main, master: "b:1" }
        - { node: "s:1", name: main, master: "d:1" }
      authentication:
        - { origin: "s:1", target: "a:1", purpose: sentinel_server, variant: running,
            name: cart, user: sentinel, result: unknown_user }
        - { origin: "t:1", target: "b:1", purpose: sentinel_server, variant: running,
            name: main, result: wrong_password }
        - { origin: "s:1", target: "c:1", purpose: sentinel_server, variant: running,
            name: main, result: wrong_password }
    expect:
      - { server: "a:1", user: sentinel, teach: null, case: no_user }
      - { server: "b:1", master: "b:1" }
      - { server: "c:1", master: "d:1" }
  - name: missing permissions, saved settings and other purposes
    given:
      node: *nodes
      sentinel_master: *monitored
      authentication:
        - { origin: "s:1", target: "a:1", purpose: sentinel_server, variant: running,
            name: cart, result: no_permission, failing: 1 }
        - { origin: "t:1", target: "b:1", purpose: sentinel_server, variant: saved, name: main, result: wrong_password }
        - { origin: "s:1", target: "c:1", purpose: client, variant: running, name: main, result: wrong_password }
    expect: []
  - name: no Sentinel is known, and only clients that behave like one are counted
    given:
      node: *nodes
      acl_log:
        - { node: "a:1", reason: auth, user: sentinel, age_seconds: 1.0 }
        - { node: "a:1", reason: auth, user: old, age_seconds: 9000.0 }
        - { node: "a:1", reason: command, user: deleted, age_seconds: 1.0 }
        - { node: "a:1", reason: auth, user: default, age_seconds: 1.0 }
        - { node: "b:1", reason: auth, user: sentinel, age_seconds: 1.0 }
        - { node: "c:1", reason: auth, user: sentinel, age_seconds: 1.0 }
      acl_user:
        - { node: "a:1", origin: live, user: default }
        - { node: "a:1", origin: /users.acl, user: sentinel }
        - { node: "b:1", origin: live, user: sentinel }
        - { node: "c:1", origin: /users.acl, user: default }
      command_stat:
        - { node: "a:1", command: ping, rejected: 38 }
        - { node: "a:1", command: info, rejected: 24 }
        - { node: "a:1", command: publish, rejected: 30 }
        - { node: "a:1", command: subscribe, rejected: 36 }
        - { node: "a:1", command: get, rejected: 5 }
      client:
        - { node: "a:1", host: sentinel, command: publish, subscriptions: 0 }
        - { node: "a:1", host: app, command: get, subscriptions: 0 }
        - { node: "a:1", host: listener, command: subscribe, subscriptions: 1 }
        - { node: "a:1", host: doctor, command: info, subscriptions: 0, own: 1 }
        - { node: "b:1", host: exporter, command: info, subscriptions: 0 }
    expect: [{ server: "a:1", sentinels: 1, node: sentinel, user: sentinel, case: no_user }]
