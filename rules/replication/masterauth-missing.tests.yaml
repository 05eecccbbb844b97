tests:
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
