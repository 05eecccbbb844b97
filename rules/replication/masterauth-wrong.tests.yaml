tests:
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
