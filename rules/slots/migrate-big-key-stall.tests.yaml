tests:
  - name: its own node timeout is long enough, and the other entry is a large request
    given:
      slow_entry:
        - { node: "h:1", kind: slow, command: restore, duration_us: 10000000, age_seconds: 60 }
        - { node: "h:2", kind: large-request, command: restore, duration_us: 10000000, age_seconds: 60 }
      node: [{ node: "h:1", node_timeout_ms: 60000 }, { node: "h:2", node_timeout_ms: 15000 }]
    expect: []
