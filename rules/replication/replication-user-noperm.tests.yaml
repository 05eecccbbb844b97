tests:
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
