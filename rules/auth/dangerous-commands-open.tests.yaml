tests:
  - name: DEBUG is open to all
    given: { config: [{ node: "h:1", name: enable-debug-command, value: "yes", origin: live }] }
    expect: [{ node: "h:1", what: enable-debug-command, kind: setting, holders: null }]
  - name: an application runs as a user with all permissions
    given:
      acl_user: [{ node: "h:1", origin: live, user: app, is_on: 1, dangerous: 1 }]
      client:
        - { node: "h:1", user: app, kind: normal, own: 0 }
        - { node: "h:1", user: app, kind: normal, own: 0 }
        - { node: "h:1", user: app, kind: pubsub, own: 0 }
    expect: [{ node: "h:1", what: app, kind: user, value: 3 }]
  - name: local debugging only, and the default
    given:
      config:
        - { node: "h:1", name: enable-debug-command, value: local, origin: live }
        - { node: "h:2", name: enable-debug-command, value: "yes", origin: /c/redis.conf }
        - { node: "h:2", name: appendonly, value: "yes", origin: live }
    expect: []
  - name: an operator, this scan, replicas, the default user, a user that is off, and one in a file
    given:
      acl_user:
        - { node: "h:1", origin: live, user: admin, is_on: 1, dangerous: 1 }
        - { node: "h:1", origin: live, user: doctor, is_on: 1, dangerous: 1 }
        - { node: "h:1", origin: live, user: repl, is_on: 1, dangerous: 1 }
        - { node: "h:1", origin: live, user: default, is_on: 1, dangerous: 1 }
        - { node: "h:1", origin: live, user: "off", is_on: 0, dangerous: 1 }
        - { node: "h:1", origin: live, user: app, is_on: 1, dangerous: 0 }
        - { node: "h:1", origin: /u.acl, user: app, is_on: 1, dangerous: 1 }
      client:
        - { node: "h:1", user: admin, kind: normal, own: 0 }
        - { node: "h:1", user: doctor, kind: normal, own: 1 }
        - { node: "h:1", user: doctor, kind: normal, own: 1 }
        - { node: "h:1", user: doctor, kind: normal, own: 1 }
        - { node: "h:1", user: repl, kind: replica, own: 0 }
        - { node: "h:1", user: repl, kind: replica, own: 0 }
        - { node: "h:1", user: repl, kind: replica, own: 0 }
        - { node: "h:1", user: default, kind: normal, own: 0 }
        - { node: "h:1", user: default, kind: normal, own: 0 }
        - { node: "h:1", user: default, kind: normal, own: 0 }
        - { node: "h:1", user: "off", kind: normal, own: 0 }
        - { node: "h:1", user: "off", kind: normal, own: 0 }
        - { node: "h:1", user: "off", kind: normal, own: 0 }
        - { node: "h:1", user: app, kind: normal, own: 0 }
        - { node: "h:1", user: app, kind: normal, own: 0 }
        - { node: "h:1", user: app, kind: normal, own: 0 }
        - { node: "h:2", user: admin, kind: normal, own: 0 }
        - { node: "h:2", user: admin, kind: normal, own: 0 }
    expect: []
  - name: Sentinels are connected as a user with all permissions
    given:
      acl_user: [{ node: "h:1", origin: live, user: sentinel, is_on: 1, dangerous: 1 }]
      client:
        - { node: "h:1", user: sentinel, kind: normal, sentinel: a1 }
        - { node: "h:1", user: sentinel, kind: pubsub, sentinel: a1 }
        - { node: "h:1", user: sentinel, kind: normal, sentinel: b2 }
    expect: []
  - name: only nodes that run with the user are changed
    given:
      acl_user:
        - { node: "h:1", origin: live, user: app, is_on: 1, dangerous: 1 }
        - { node: "h:2", origin: live, user: app }
        - { node: "h:3", origin: /users.acl, user: app }
        - { node: "h:4", origin: live, user: other }
      client: [&pooled { node: "h:1", user: app, kind: normal }, *pooled, *pooled]
    expect: [{ node: "h:1", holders: "h:1 h:2" }]
