tests:
  - name: a cluster client may not ask for the slots
    given:
      acl_log:
        - { node: "h:1", reason: command, object: "cluster|slots", user: app, client_host: c, count: 1200,
            age_seconds: 3.0 }
      node: [{ node: "h:1", user: default }]
    expect: [{ node: "h:1", user: app, refusals: 1200, command: "cluster|slots" }]
  - name: a user from before channels had permissions
    given:
      acl_log: [{ node: "h:1", reason: channel, object: news, user: app, client_host: c, count: 120, age_seconds: 3.0 }]
      node: [{ node: "h:1", user: default }]
    expect: [{ node: "h:1", user: app, what: channels }]
  - name: each key is refused once
    given:
      acl_log:
        - { node: "h:1", reason: key, object: "session:1", user: shop, client_host: c, count: 12, age_seconds: 3.0 }
        - { node: "h:1", reason: key, object: "session:2", user: shop, client_host: c, count: 12, age_seconds: 3.0 }
      node: [{ node: "h:1", user: default }]
    expect: [{ node: "h:1", user: shop, refusals: 24, what: keys }]
  - name: this scan, a person who tries, and a replica
    given:
      acl_log:
        - { node: "h:1", reason: command, object: config, user: doctor, client_host: c, count: 40, age_seconds: 3.0 }
        - { node: "h:1", reason: command, object: keys, user: app, client_host: c, count: 3, age_seconds: 3.0 }
        - { node: "h:1", reason: auth, object: AUTH, user: app, client_host: c, count: 300, age_seconds: 3.0 }
        - { node: "h:1", reason: command, object: keys, user: app, client_host: c, count: 300, age_seconds: 900.0 }
        - { node: "h:1", reason: command, object: psync, user: repl, client_host: c, count: 300, age_seconds: 3.0 }
      node: [{ node: "h:1", user: doctor }]
    expect: []
  - name: the command was granted since
    given:
      node: [{ node: "h:1", user: default }]
      acl_log: [{ node: "h:1", user: app, reason: command, object: get, count: 90, age_seconds: 130 }]
      acl_user: [{ node: "h:1", user: app, origin: live, commands: "+@write +get" }]
    expect: []
  - name: SET is refused
    given:
      traffic_error:
        - { client: 10.0.0.9, node: "h:1", command: SET, code: NOPERM, count: 3, first_frame: 9 }
        - { client: 10.0.0.9, node: "h:1", command: SET, code: NOPERM, reason: x, count: 2, first_frame: 8 }
    expect: [{ case: capture, client: 10.0.0.9, count: 5, commands: SET, first_frame: 8 }]
  - name: only the harmless one of two denied commands is granted
    given:
      traffic_error:
        - { client: 10.0.0.9, node: "h:1", command: ACL DELUSER, code: NOPERM, count: 3, first_frame: 9 }
        - { client: 10.0.0.9, node: "h:1", command: GET, code: NOPERM, count: 3, first_frame: 9 }
    expect: [{ case: capture, grant: "+get", dangerous: ACL DELUSER }]
  - name: Redis 6 logs only the container of a denied subcommand
    given:
      node: [{ node: "h:1", user: default }]
      acl_log: [{ node: "h:1", reason: command, object: acl, user: app, count: 50, age_seconds: 1 }]
    expect: [{ command: acl, dangerous: 1 }]
  - name: a replica's handshake, and another code
    given:
      traffic_error:
        - { client: 10.0.0.9, node: "h:1", command: PSYNC, code: NOPERM, count: 3, first_frame: 9 }
        - { client: 10.0.0.9, node: "h:1", command: GET, code: NOAUTH, count: 3, first_frame: 9 }
    expect: []
  - name: a library may not tell its name, and works without that
    given:
      node: [{ node: "h:1", user: default }]
      acl_log: [{ node: "h:1", reason: command, object: "client|setinfo", user: app, count: 500, age_seconds: 1 }]
    expect: []
  - name: the failures have stopped
    given:
      node: [{ node: "h:1", state: answered, user: default, uptime_seconds: 60 }]
      acl_log: [{ node: "h:1", reason: key, user: app, count: 90, age_seconds: 3 }]
      past_failure: [{ node: "h:1", name: key, client: app }]
    expect: [{ node: "h:1", severity: warning }]
  - name: the failures have stopped only on another node
    given:
      node: [{ node: "h:1", state: answered, user: default, uptime_seconds: 60 }]
      acl_log: [{ node: "h:1", reason: key, user: app, count: 90, age_seconds: 3 }]
      past_failure: [{ node: "h:2", name: key, client: app }]
    expect: [{ node: "h:1", severity: null }]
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
  - name: only commands that many libraries and exporters can do without are denied
    given:
      node: [{ node: "h:1", role: master }]
      acl_log:
        - { node: "h:1", reason: command, object: "client|setname", user: app, count: 95, age_seconds: 0 }
        - { node: "h:1", reason: command, object: "config|get", user: web, count: 95, age_seconds: 0 }
        - { node: "h:1", reason: command, object: set, user: web, count: 30, age_seconds: 0 }
    expect: [{ user: app, severity: warning }, { user: web, severity: null }]
  - name: one denial of the command in the error message
    given:
      complaint: [{ error: NOPERM, command: keys }]
      node: [{ node: "h:1" }]
      acl_log: [{ node: "h:1", reason: command, count: 1, age_seconds: 5, user: shop, object: keys }]
    expect: [{ case: application, severity: null }]
  - name: one denial of another command
    given:
      complaint: [{ error: NOPERM, command: set }]
      node: [{ node: "h:1" }]
      acl_log: [{ node: "h:1", reason: command, count: 1, age_seconds: 5, user: shop, object: keys }]
    expect: [{ case: application, severity: notice }]
