tests:
  - name: "needs n.node = m.node (one finding)"
    given:
      memory:
        - { node: "h:9001", overhead_bytes: 360000000, startup_bytes: 1000000, limit_bytes: 1000000000, dataset_bytes: 5 }
      node: [{ node: "h:9003", keys: 4 }]
    expect: [{ node: "h:9001", keys: 0 }]
  - name: a backlog and a tracking table
    given:
      memory:
        - { node: "h:1", limit_bytes: 24000000, overhead_bytes: 23000000, backlog_bytes: 22000000 }
        - { node: "h:2", limit_bytes: 24000000, overhead_bytes: 1000 }
      client_load: [{ node: "h:2", tracking: 1 }]
      info: [{ node: "h:2", field: tracking_total_keys, value: "220000" }]
    expect: [{ what: the replication backlog (repl-backlog-size) }, { node: "h:2", percent: 91 }]
