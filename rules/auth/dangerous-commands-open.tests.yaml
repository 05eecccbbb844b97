tests:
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
