tests:
  - name: GET was granted on another node, to another user, and in a file that is not loaded
    given:
      node: [{ node: "h:1", user: default }, { node: "h:2", user: default }]
      acl_log: [{ node: "h:1", user: app, reason: command, object: get, count: 90, age_seconds: 3 }]
      acl_user:
        - { node: "h:2", user: app, origin: live, commands: "+get" }
        - { node: "h:1", user: web, origin: live, commands: "+get" }
        - { node: "h:1", user: app, origin: "/c/users.acl", commands: "+get" }
        - { node: "h:1", user: app, origin: live, commands: "+set" }
    expect: [{ refusals: 90 }]
