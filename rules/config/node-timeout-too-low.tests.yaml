tests:
  - name: only one of two nodes stalled
    given:
      node:
        - { node: "h:1", state: answered, node_timeout_ms: 1000 }
        - { node: "h:2", state: answered, node_timeout_ms: 1000 }
      activity: [{ node: "h:1", fork_us: 700000 }]
    expect: [{ node: "h:1" }]
