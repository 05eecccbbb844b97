tests:
  - name: below the backlog
    given:
      output_limit:
        - { node: "h:9001", kind: replica, hard_bytes: 1048576 }
        - { node: "h:9001", kind: pubsub, hard_bytes: 1 }
      replication: [{ node: "h:9001", backlog_bytes: 268435456 }, { node: "h:9002", backlog_bytes: 9000000 }]
    expect: [{ node: "h:9001", limit_bytes: 1048576 }]
  - name: the defaults
    given:
      output_limit: [{ node: "h:9001", kind: replica, hard_bytes: 268435456 }]
      replication: [{ node: "h:9001", backlog_bytes: 1048576 }]
    expect: []
  - name: no limit
    given:
      output_limit: [{ node: "h:9001", kind: replica, hard_bytes: 0 }]
      replication: [{ node: "h:9001", backlog_bytes: 1048576 }]
    expect: []
