tests:
  - name: a restore of ten seconds
    given:
      slow_entry: [{ node: "h:9001", kind: slow, command: restore, duration_us: 10000000, age_seconds: 60 }]
      node: [{ node: "h:9001", node_timeout_ms: 15000 }]
    expect: [{ node: "h:9001", command: restore, longest_ms: 10000, count: 1, wanted_timeout_ms: 33000 }]
  - name: short ones
    given:
      slow_entry: [{ node: "h:9001", kind: slow, command: restore, duration_us: 20000, age_seconds: 60 }]
      node: [{ node: "h:9001", node_timeout_ms: 15000 }]
    expect: []
  - name: a slow command of another kind
    given:
      slow_entry: [{ node: "h:9001", kind: slow, command: keys, duration_us: 10000000, age_seconds: 60 }]
      node: [{ node: "h:9001", node_timeout_ms: 15000 }]
    expect: []
  - name: last week
    given:
      slow_entry: [{ node: "h:9001", kind: slow, command: migrate, duration_us: 10000000, age_seconds: 600000 }]
      node: [{ node: "h:9001", node_timeout_ms: 15000 }]
    expect: []
  - name: its own node timeout is long enough, and the other entry is a large request
    given:
      slow_entry:
        - { node: "h:1", kind: slow, command: restore, duration_us: 10000000, age_seconds: 60 }
        - { node: "h:2", kind: large-request, command: restore, duration_us: 10000000, age_seconds: 60 }
      node: [{ node: "h:1", node_timeout_ms: 60000 }, { node: "h:2", node_timeout_ms: 15000 }]
    expect: []
