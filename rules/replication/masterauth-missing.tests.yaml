tests:
  - name: the master requires a password, and the replica has none
    given:
      broken_connection:
        - { origin: "h:9004", target: "h:9001", purpose: replication, layer: login, result: no_password,
            since_seconds: 42 }
    expect: [{ replica: "h:9004", master: "h:9001" }]
  - name: it has a wrong one, which is masterauth-wrong
    given:
      broken_connection:
        - { origin: "h:9004", target: "h:9001", purpose: replication, layer: login, result: wrong_password,
            since_seconds: 42 }
    expect: []
  - name: in a capture, it sends PSYNC without AUTH, and one connection began earlier
    given:
      traffic_login:
        - { client: r, replica: "r:4", node: "m:1", is_replica: 1, outcome: no_password, count: 70, first_frame: 12 }
        - { client: r, node: "m:1", is_replica: 1, outcome: no_password, count: 1, first_frame: 2 }
        - { client: app, node: "m:1", is_replica: 0, outcome: no_password, count: 9, first_frame: 5 }
    expect: [{ case: capture, replica: "r:4", master: "m:1", attempts: 70, first_frame: 12 }]
  - name: in a capture, only the host of a replica is known, and others are refused, too
    given:
      traffic_login:
        - { client: r, node: "m:1", is_replica: 1, outcome: no_password }
        - { client: s, replica: "s:4", node: "m:1", is_replica: 1, outcome: no_password }
        - { client: r, replica: "r:5", node: "m:2", is_replica: 1, outcome: no_password }
        - { client: r, replica: "r:6", node: "m:1", is_replica: 1, outcome: refused }
    expect: [{ replica: r }, { replica: "s:4" }, { replica: "r:5" }]
  - name: the master's password was set at runtime, and the replica's file has none
    given:
      broken_connection: [{ origin: "h:4", target: "h:1", purpose: replication, result: no_password }]
      config_file: [{ node: "h:1", file: /1.conf }, { node: "h:4", file: /4.conf }]
      secret:
        - { node: "g:1", name: requirepass, is_set: 1, origin: /0.conf, file: /0.conf }
        - { node: "h:1", name: masterauth, is_set: 1, origin: /1.conf, file: /1.conf }
        - { node: "h:1", name: requirepass, is_set: 0, origin: /1.conf, file: /1.conf }
        - { node: "h:1", name: requirepass, is_set: 1 }
        - { node: "h:4", name: tls-key-file-pass, is_set: 1, origin: /4.conf, file: /4.conf }
    expect: [{ replica: "h:4", file: /4.conf, master_file: null, has_password: null }]
