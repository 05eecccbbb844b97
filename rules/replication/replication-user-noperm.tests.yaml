tests:
  - name: the master has lost the user
    given:
      broken_connection: [{ origin: "h:9004", target: "h:9001", purpose: replication, layer: login,
          result: unknown_user }]
      authentication: [{ origin: "h:9004", target: "h:9001", purpose: replication, variant: running, user: repl }]
    expect: [{ replica: "h:9004", master: "h:9001", user: repl, account: repl, result: unknown_user }]
  - name: a command is missing
    given:
      broken_connection:
        - { origin: "h:9004", target: "h:9001", purpose: replication, layer: permissions, result: no_permission }
      authentication: [{ origin: "h:9004", target: "h:9001", purpose: replication, variant: running, user: repl }]
    expect: [{ user: repl, result: no_permission }]
  - name: the default user is off, and the replica has no other
    given:
      broken_connection: [{ origin: "h:9004", target: "h:9001", purpose: replication, layer: login, result: user_off }]
      authentication:
        - { origin: "h:9005", target: "h:9001", purpose: replication, variant: running, user: repl }
        - { origin: "h:9004", target: "h:9005", purpose: replication, variant: running, user: repl }
        - { origin: "h:9004", target: "h:9001", purpose: migration, variant: running, user: repl }
        - { origin: "h:9004", target: "h:9001", purpose: replication, variant: saved, user: repl }
    expect: [{ user: ~, account: default, result: user_off }]
  - name: the password is wrong, which is masterauth-wrong
    given:
      broken_connection:
        - { origin: "h:9004", target: "h:9001", purpose: replication, layer: login, result: wrong_password }
    expect: []
  - name: in a capture, PSYNC is refused, and one connection began earlier
    given:
      traffic_login:
        - { client: r, replica: "r:4", node: "m:1", is_replica: 1, outcome: no_permission, count: 70, first_frame: 12 }
        - { client: r, node: "m:1", is_replica: 1, outcome: no_permission, count: 1, first_frame: 2 }
        - { client: app, node: "m:1", is_replica: 0, outcome: no_permission, count: 9, first_frame: 5 }
    expect: [{ case: capture, replica: "r:4", master: "m:1", attempts: 70, first_frame: 12 }]
  - name: in a capture, only the host of a replica is known, and others are refused, too
    given:
      traffic_login:
        - { client: r, node: "m:1", is_replica: 1, outcome: no_permission }
        - { client: s, replica: "s:4", node: "m:1", is_replica: 1, outcome: no_permission }
        - { client: r, replica: "r:5", node: "m:2", is_replica: 1, outcome: no_permission }
        - { client: r, replica: "r:6", node: "m:1", is_replica: 1, outcome: refused }
    expect: [{ replica: r }, { replica: "s:4" }, { replica: "r:5" }]
  - name: masteruser is set only in the replica's file and on the master
    given:
      broken_connection: [{ origin: "h:2", target: "h:1", purpose: replication, result: user_off }]
      config:
        - { node: "h:1", name: masteruser, value: repl, origin: live }
        - { node: "h:2", name: masteruser, value: repl, origin: /2.conf }
        - { node: "h:2", name: appendonly, value: "yes", origin: live }
    expect: [{ account: default }]
  - name: a log does not show masteruser
    given:
      server_log: [{ node: a, file: a.log }]
      broken_connection:
        - { origin: a, target: m, purpose: replication, result: no_permission, source: a.log }
        - { origin: b, target: m, purpose: replication, result: no_permission, source: login }
    expect: [{ replica: a, case: logged }, { replica: b, case: null }]
