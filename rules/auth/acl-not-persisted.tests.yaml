tests:
  - name: a user that nobody saved, another with a new password
    given:
      acl_difference:
        - { node: "h:1", user: app, aspect: only-running, file: /c/users.acl }
        - { node: "h:1", user: repl, aspect: password, file: /c/users.acl, line: 2 }
      config: [{ node: "h:1", name: aclfile, value: users.acl, origin: live }]
    expect: [{ users: 2, unsaved: app, changed: repl (password), place: "/c/users.acl:2", with_file: "h:1" }]
  - name: without an aclfile the config file keeps them
    given:
      acl_difference: [{ node: "h:1", user: app, aspect: only-running, file: /c/redis.conf }]
      config: [{ node: "h:1", name: aclfile, value: "", origin: live }]
    expect: [{ users: 1, with_file: null }]
  - name: all are saved
    given: { acl_user: [{ node: "h:1", origin: live, user: app }, { node: "h:1", origin: /c/users.acl, user: app }] }
    expect: []
  - name: Redis 6.2 gives all channels by default, and Redis 7 does not
    given:
      acl_difference:
        - { node: "h:1", user: app, aspect: channels, running: "&*" }
        - { node: "h:2", user: app, aspect: channels, running: "&*" }
      config:
        - { node: "h:1", name: acl-pubsub-default, value: allchannels, origin: live }
        - { node: "h:1", name: aclfile, value: users.acl, origin: live }
        - { node: "h:2", name: acl-pubsub-default, value: resetchannels, origin: live }
        - { node: "h:2", name: acl-pubsub-default, value: allchannels, origin: /2.conf }
        - { node: "h:2", name: aclfile, value: users.acl, origin: /2.conf }
    expect: [{ node: "h:2", with_file: null }]
