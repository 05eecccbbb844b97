tests:
  - name: a Sentinel denies the hello messages of its peers
    given:
      node: [{ node: "s:1", user: default, role: sentinel }]
      acl_log: [{ node: "s:1", user: peer, reason: command, object: publish, count: 90, age_seconds: 1 }]
    expect: []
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
  - name: a library works without SETINFO and COMMAND
    given:
      traffic_error:
        - { client: c, node: "h:1", command: CLIENT SETINFO, code: NOPERM, optional: 1, count: 2, last_frame: 5 }
        - { client: c, node: "h:1", command: COMMAND, code: NOPERM, optional: 0, count: 1, last_frame: 7 }
      flow: [{ client_host: c, served: 3, last_frame: 20 }, { client_host: d, last_refused: COMMAND }]
    expect: []
  - name: one library hangs up after COMMAND, one is not served afterwards, and one may not use a key
    given:
      traffic_error:
        - { client: a, node: "h:1", command: COMMAND, code: NOPERM, user: app, count: 1, last_frame: 7 }
        - { client: b, node: "h:1", command: COMMAND, code: NOPERM, count: 1, last_frame: 7 }
        - { client: c, node: "h:1", command: GET, code: NOPERM, denied: key, count: 1, last_frame: 7 }
      flow:
        - { client_host: a, served: 3, last_frame: 20 }
        - { client_host: a, served: 0, last_refused: COMMAND, last_frame: 9 }
        - { client_host: b, served: 3, last_frame: 5 }
        - { client_host: b, served: 0, last_frame: 20 }
        - { client_host: c, served: 3, last_frame: 20 }
    expect:
      - { client: a, acl_user: app, grant: "+command" }
      - { client: b, acl_user: null }
      - { client: c, grant: null }
  - name: refusals whose requests are not in the capture
    given:
      traffic_error:
        - { client: a, node: "h:1", code: NOPERM, command: (unknown), count: 9 }
        - { client: r, node: "h:1", code: NOPERM, command: (unknown), count: 9 }
        - { client: r, node: "h:1", code: NOPERM, command: GET, denied: unknown, count: 2 }
      traffic_login: [{ client: a, is_replica: 0 }, { client: r, is_replica: 1 }]
    expect: [{ client: a, grant: null }, { client: r, count: 2, grant: null }]
