tests:
  - name: Sentinels are connected as a user with all permissions
    given:
      acl_user: [{ node: "h:1", origin: live, user: sentinel, is_on: 1, dangerous: 1 }]
      client:
        - { node: "h:1", user: sentinel, kind: normal, sentinel: a1 }
        - { node: "h:1", user: sentinel, kind: pubsub, sentinel: a1 }
        - { node: "h:1", user: sentinel, kind: normal, sentinel: b2 }
    expect: []
