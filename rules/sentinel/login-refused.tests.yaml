tests:
  - name: masters that can't save answer PING with errors, and a replica has another password
    given:
      node:
        - { node: "a:1", state: answered, auth_required: 1 }
        - { node: "b:1", state: answered, auth_required: 1 }
        - { node: "c:2", state: answered, auth_required: 1 }
      persistence: [{ node: "a:1", save_status: err }, { node: "b:1", aof_write_status: err }]
      sentinel_master:
        - { node: "s:1", name: cart, master: "a:1", reply_age_ms: 200, ok_reply_age_ms: 60200 }
        - { node: "t:1", name: main, master: "b:1", reply_age_ms: 200, ok_reply_age_ms: 60200 }
        - { node: "s:1", name: main, master: "c:1", reply_age_ms: 200, ok_reply_age_ms: 200 }
      sentinel_replica: [{ node: "s:1", name: main, replica: "c:2", reply_age_ms: 100, ok_reply_age_ms: 9100 }]
    expect: [{ server: "c:2" }]
  - name: one server has their user only in its file, one refuses the password, one hides its users
    given:
      node: &nodes
        - { node: "a:1", state: answered, role: master, auth_required: 1 }
        - { node: "b:1", state: answered, role: master, auth_required: 1 }
        - { node: "c:1", state: answered, role: master, auth_required: 1 }
      sentinel_master:
        - { node: "s:1", name: a, master: "a:1", reply_age_ms: 200, ok_reply_age_ms: 60200 }
        - { node: "s:1", name: b, master: "b:1", reply_age_ms: 200, ok_reply_age_ms: 60200 }
        - { node: "s:1", name: c, master: "c:1", reply_age_ms: 200, ok_reply_age_ms: 60200 }
      acl_log: &log
        - { node: "a:1", reason: auth, user: sentinel, age_seconds: 1.0 }
        - { node: "a:1", reason: auth, user: old, age_seconds: 9000.0 }
        - { node: "a:1", reason: command, user: deleted, age_seconds: 1.0 }
        - { node: "a:1", reason: auth, user: default, age_seconds: 1.0 }
        - { node: "b:1", reason: auth, user: sentinel, age_seconds: 1.0 }
        - { node: "c:1", reason: auth, user: sentinel, age_seconds: 1.0 }
      acl_user: &users
        - { node: "a:1", origin: live, user: default }
        - { node: "a:1", origin: /users.acl, user: sentinel }
        - { node: "b:1", origin: live, user: sentinel }
        - { node: "c:1", origin: /users.acl, user: default }
    expect:
      - { server: "a:1", user: sentinel, teach: null, case: no_user }
      - { server: "b:1", user: null }
      - { server: "c:1", user: null }
  - name: no Sentinel is known, and only clients that behave like one are counted
    given:
      node: *nodes
      acl_log: *log
      acl_user: *users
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
