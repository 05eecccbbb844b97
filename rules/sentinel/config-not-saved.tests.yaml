tests:
  - name: a watched master and an unrelated server can't write their files
    given:
      sentinel_master: [{ node: "s:1", name: main, master: "h:1" }]
      sentinel_replica: [{ node: "s:1", name: main, replica: "h:2" }]
      runs_from: [{ node: "g:1", file: /g.conf }]
      log_event: [{ node: "h:1", kind: config-rewrite-failed }, { node: "g:1", kind: config-rewrite-failed }]
    expect: [{ node: "h:1", file: null, master: null }]
