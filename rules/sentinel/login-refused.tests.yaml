tests:
  - name: the master replies with NOAUTH
    given:
      node: &servers [{ node: "h:1", state: answered }, { node: "h:2", state: no_password }]
      sentinel_master: &monitored [{ node: "s:1", name: main, master: "h:1", down: 0 }]
      authentication:
        - { origin: "s:1", target: "h:1", purpose: sentinel_server, variant: running,
            name: main, result: unknown, failing: 1 }
    expect: [{ server: "h:1", role: master, sentinels: 1, teach: "h:1", replica: null, case: null, lasting: 0 }]
  - name: a rejected password is lasting, and other Sentinels and groups are unrelated
    given:
      node: *servers
      sentinel_master:
        - { node: "s:1", name: main, master: "h:1", down: 0 }
        - { node: "s:1", name: other, master: "h:3", down: 0 }
        - { node: "s:2", name: main, master: "h:2", down: 0 }
      authentication:
        - { origin: "s:1", target: "h:2", purpose: sentinel_server, variant: running,
            name: main, result: wrong_password, failing: 1 }
    expect: [{ server: "h:2", master: "h:1", role: replica, lasting: 1 }]
  - name: a replica with another password
    given:
      node: *servers
      sentinel_master: *monitored
      authentication:
        - { origin: "s:1", target: "h:1", purpose: sentinel_server, variant: running,
            name: main, result: unknown, failing: 0 }
        - { origin: "s:1", target: "h:2", purpose: sentinel_server, variant: running,
            name: main, result: wrong_password, failing: 1 }
    expect: [{ server: "h:2", master: "h:1", role: replica, teach: null, replica: "h:2" }]
  - name: only the connection to the master has survived a change of password
    given:
      node: *servers
      sentinel_master: *monitored
      authentication:
        - { origin: "s:1", target: "h:1", purpose: sentinel_server, variant: running,
            name: main, result: wrong_password, failing: 0 }
        - { origin: "s:1", target: "h:2", purpose: sentinel_server, variant: running,
            name: main, result: wrong_password, failing: 1 }
    expect: [{ server: "h:1", nodes: "s:1", teach: "h:1", case: predicted }]
  - name: the master is down, and the replica rejects the Sentinels
    given:
      node: [{ node: "h:1", state: refused }, { node: "h:2", state: answered }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", down: 1 }]
      authentication:
        - { origin: "s:1", target: "h:1", purpose: sentinel_server, variant: running,
            name: main, result: wrong_password }
        - { origin: "s:1", target: "h:2", purpose: sentinel_server, variant: running,
            name: main, result: wrong_password }
    expect: [{ server: "h:2", teach: "h:2" }]
  - name: the user is disabled
    given:
      node: *servers
      sentinel_master: *monitored
      authentication:
        - { origin: "s:1", target: "h:1", purpose: sentinel_server, variant: running,
            name: main, user: default, result: user_off }
    expect: [{ server: "h:1", teach: null, case: user_off }]
  - name: only the server was named, and the Sentinels are out of reach
    given:
      node: [{ node: "h:1", state: answered, role: master, auth_required: 1 }]
      command_stat:
        - { node: "h:1", command: ping, calls: 20, rejected: 38 }
        - { node: "h:1", command: info, calls: 3, rejected: 24 }
        - { node: "h:1", command: publish, calls: 9, rejected: 30 }
        - { node: "h:1", command: subscribe, calls: 3, rejected: 36 }
      client:
        - { node: "h:1", host: a, command: publish, subscriptions: 0 }
        - { node: "h:1", host: b, command: publish, subscriptions: 0 }
    expect: [{ server: "h:1", sentinels: 2, node: a, case: sentinels_unknown, likely_sentinels: "a:26379 b:26379" }]
  - name: a client that publishes with an old password
    given:
      node: [{ node: "h:1", state: answered, role: master, auth_required: 1 }]
      command_stat:
        - { node: "h:1", command: ping, calls: 20, rejected: 38 }
        - { node: "h:1", command: publish, calls: 9, rejected: 30 }
      client: [{ node: "h:1", host: a, command: publish, subscriptions: 0 }]
    expect: []
  - name: files without auth-pass, and with the right one
    given:
      sentinel_monitor: [{ node: "s:1", name: main, master: "h:1" }, { node: "s:2", name: main, master: "h:1" }]
      authentication:
        - { origin: "s:1", target: "h:1", purpose: sentinel_server, variant: saved, name: main, result: no_password }
        - { origin: "s:1", target: "h:1", purpose: sentinel_server, variant: running, name: main, result: no_password }
        - { origin: "s:2", target: "h:1", purpose: sentinel_server, variant: saved, name: main, result: accepted }
        - { origin: "s:2", target: "h:2", purpose: sentinel_server, variant: saved, name: main, result: wrong_password }
        - { origin: "s:2", target: "h:1", purpose: sentinel_server, variant: saved, name: cart, result: no_password }
    expect: [{ case: in_files, server: "h:1", sentinels: 1 }]
  - name: the masters of other groups and other Sentinels do not hide a replica
    given:
      node: &nodes
        - { node: "a:1", state: answered, role: master, auth_required: 1 }
        - { node: "b:1", state: answered, role: master, auth_required: 1 }
        - { node: "c:1", state: answered, role: master, auth_required: 1 }
      sentinel_master: &other_monitored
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
      sentinel_master: *other_monitored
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
  - name: the rejections are old, and an application publishes
    given:
      node: [{ node: "h:1", state: answered, role: master, auth_required: 1 }]
      command_stat:
        - { node: "h:1", command: ping, rejected: 38 }
        - { node: "h:1", command: info, rejected: 24 }
        - { node: "h:1", command: publish, rejected: 30 }
        - { node: "h:1", command: subscribe, rejected: 36 }
      rate: [{ node: "h:1", name: cmdrejected_ping, difference: 0.0, window_ms: 2100 }]
      client: [{ node: "h:1", host: a, command: publish, subscriptions: 0 }]
    expect: []
  - name: the ACL LOG names a user other than default, so the master's own password would not help
    given:
      node: *servers
      sentinel_master: *monitored
      acl_log: [{ node: "h:1", reason: auth, user: watcher, client_host: s, age_seconds: 5.0 }]
      authentication:
        - { origin: "s:1", target: "h:1", purpose: sentinel_server, variant: running,
            name: main, result: wrong_password, failing: 1 }
    expect: [{ server: "h:1", case: logged_user, logged_user: watcher }]
  - name: a correction on the replica needs a new connection
    given:
      node: *servers
      sentinel_master: *monitored
      authentication: &replica_rejects
        - { origin: "s:1", target: "h:2", purpose: sentinel_server, variant: running,
            name: main, result: wrong_password, failing: 1 }
    expect: [{ server: "h:2", needs_reset: 1 }]
  - name: a former replica runs as a separate master
    given:
      node: [{ node: "h:1", state: answered }, { node: "h:2", state: answered, role: master }]
      sentinel_master: *monitored
      authentication: *replica_rejects
    expect: [{ server: "h:2", case: separate, teach: null }]
  - name: a former replica is the master of another group
    given:
      node: *servers
      sentinel_master: [{ node: "s:1", name: main, master: "h:1" }, { node: "s:1", name: other, master: "h:2" }]
      authentication: *replica_rejects
    expect: []
