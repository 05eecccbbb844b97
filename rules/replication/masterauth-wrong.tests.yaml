tests:
  - name: the master refuses the password
    given:
      broken_connection:
        - { origin: "h:9004", target: "h:9001", purpose: replication, layer: login, result: wrong_password,
            since_seconds: 42 }
    expect: [{ replica: "h:9004", master: "h:9001" }]
  - name: the master has no password, and refuses any
    given:
      broken_connection:
        - { origin: "h:9004", target: "h:9001", purpose: replication, layer: login, result: no_password_wanted,
            since_seconds: 42 }
    expect: [{ replica: "h:9004", master: "h:9001" }]
  - name: it has none, which is masterauth-missing
    given:
      broken_connection:
        - { origin: "h:9004", target: "h:9001", purpose: replication, layer: login, result: no_password,
            since_seconds: 42 }
    expect: []
  - name: in a capture, AUTH is refused, and one connection began earlier
    given:
      traffic_login:
        - { client: r, replica: "r:4", node: "m:1", is_replica: 1, outcome: wrong_password, count: 70, first_frame: 12 }
        - { client: r, node: "m:1", is_replica: 1, outcome: wrong_password, count: 1, first_frame: 2 }
        - { client: app, node: "m:1", is_replica: 0, outcome: wrong_password, count: 9, first_frame: 5 }
    expect: [{ case: capture, replica: "r:4", master: "m:1", attempts: 70, first_frame: 12 }]
  - name: in a capture, only the host of a replica is known, and others are refused, too
    given:
      traffic_login:
        - { client: r, node: "m:1", is_replica: 1, outcome: wrong_password }
        - { client: s, replica: "s:4", node: "m:1", is_replica: 1, outcome: wrong_password }
        - { client: r, replica: "r:5", node: "m:2", is_replica: 1, outcome: wrong_password }
        - { client: r, replica: "r:6", node: "m:1", is_replica: 1, outcome: refused }
    expect: [{ replica: r }, { replica: "s:4" }, { replica: "r:5" }]
  - name: one replica lacks the usual masteruser, and the other has a different one
    given:
      broken_connection:
        - { origin: "h:2", target: "h:1", purpose: replication, result: wrong_password }
        - { origin: "h:3", target: "h:1", purpose: replication, result: wrong_password }
      config_drift:
        - { node: "h:2", name: masteruser, value: "", usual: repl }
        - { node: "h:3", name: masteruser, value: old }
        - { node: "h:3", name: save, value: "" }
    expect: [{ replica: "h:2", why: no_masteruser, usual_user: repl }, { replica: "h:3", why: wrong_password }]
