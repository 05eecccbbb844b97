tests:
  - name: it exited days ago, while the others run
    given:
      nodes_conf: [{ node: "h:1", file: a, writable: 1 }]
      node: [{ node: "h:2", state: answered, uptime_seconds: 900 }]
      log_event: [{ node: "h:1", kind: nodes-conf-unwritable, since_start: 1, age_seconds: 864000 }]
    expect: [{ node: "h:1", why: failed }]
