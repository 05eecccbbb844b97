tests:
  - name: "needs n.node = s.node"
    given:
      slow_entry: [{ node: "h:9099", kind: "slow", command: "sort", duration_us: 2000000, age_seconds: 10 }]
      node: [{ node: "h:9001", node_timeout_ms: 15000 }]
    expect: []
  - name: "needs s.kind = 'slow'"
    given:
      slow_entry: [{ node: "h:9001", kind: "other", command: "sort", duration_us: 2000000, age_seconds: 10 }]
      node: [{ node: "h:9001", node_timeout_ms: 15000 }]
    expect: []
  - name: "needs s.duration_us >= 100000"
    given:
      slow_entry:
        - { node: "h:9001", kind: "slow", command: "keys", duration_us: 15000, age_seconds: 10 }
        - { node: "h:9001", kind: "slow", command: "keys", duration_us: 350000, age_seconds: 20 }
        - { node: "h:9001", kind: "slow", command: "keys", duration_us: 150000, age_seconds: 30 }
      node: [{ node: "h:9001", node_timeout_ms: 15000 }]
    expect: []
  - name: "needs s.command NOT IN ('migrate', 'restore', 'restore-asking')"
    given:
      slow_entry: [{ node: "h:9001", kind: "slow", command: null, duration_us: 2000000, age_seconds: 10 }]
      node: [{ node: "h:9001", node_timeout_ms: 15000 }]
    expect: []
  - name: it blocks the node now
    given:
      node: [{ node: "h:1" }]
      slow_entry: [{ node: "h:1", kind: slow, command: keys, duration_us: 1500000, age_seconds: 1 }]
    expect: [{ severity: error }]
  - name: it was half an hour ago
    given:
      node: [{ node: "h:1" }]
      slow_entry: [{ node: "h:1", kind: slow, command: keys, duration_us: 1500000, age_seconds: 1800 }]
    expect: [{ severity: notice }]
