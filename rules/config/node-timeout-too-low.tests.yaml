tests:
  - name: a command took longer than half the timeout
    given:
      node: [{ node: "h:1", state: answered, node_timeout_ms: 2000 }]
      slow_entry:
        - { node: "h:1", kind: slow, age_seconds: 60, duration_us: 4000000, command: debug }
        - { node: "h:1", kind: slow, age_seconds: 60, duration_us: 20000, command: keys }
    expect: [{ node: "h:1", pause_ms: 4000, timeout_ms: 2000, what: debug, source: SLOWLOG }]
  - name: a fork
    given:
      node: [{ node: "h:1", state: answered, node_timeout_ms: 1000 }]
      activity: [{ node: "h:1", fork_us: 700000 }]
    expect: [{ what: fork, pause_ms: 700, wanted_ms: 2000 }]
  - name: the latency monitor saw it
    given:
      node: [{ node: "h:1", state: answered, node_timeout_ms: 1000 }]
      latency_event: [{ node: "h:1", event: aof-write, last_ms: 900, age_seconds: 60 }]
    expect: [{ what: aof-write }]
  - name: pauses are far below the timeout
    given:
      node: [{ node: "h:1", state: answered, node_timeout_ms: 15000 }]
      slow_entry: [{ node: "h:1", kind: slow, age_seconds: 60, duration_us: 4000000, command: keys }]
      activity: [{ node: "h:1", fork_us: 700 }]
    expect: []
  - name: a large request is not a pause
    given:
      node: [{ node: "h:1", state: answered, node_timeout_ms: 1000 }]
      slow_entry: [{ node: "h:1", kind: large-request, duration_us: 90000000, command: set }]
    expect: []
  - name: a node that does not answer now is another finding
    given:
      node: [{ node: "h:1", state: unresponsive, node_timeout_ms: 1000 }]
      slow_entry: [{ node: "h:1", kind: slow, age_seconds: 60, duration_us: 4000000, command: debug }]
    expect: []
  - name: only one of two nodes stalled
    given:
      node:
        - { node: "h:1", state: answered, node_timeout_ms: 1000 }
        - { node: "h:2", state: answered, node_timeout_ms: 1000 }
      activity: [{ node: "h:1", fork_us: 700000 }]
    expect: [{ node: "h:1" }]
  - name: the pauses were weeks ago
    given:
      node: [{ node: "h:1", state: answered, node_timeout_ms: 1000 }]
      slow_entry: [{ node: "h:1", kind: slow, age_seconds: 2000000, duration_us: 4000000, command: keys }]
      latency_event: [{ node: "h:1", event: command, max_ms: 4000, last_ms: 120, age_seconds: 60 }]
    expect: []
  - name: a measured pause exceeds the timeout
    given:
      ping_series:
        - { node: "h:1", window_ms: 5000, busy_ms: 100, commands: 500, stalls: 1, stalled_ms: 1100, worst_ms: 1100 }
      node: [{ node: "h:1", cluster_enabled: 1, node_timeout_ms: 500 }]
    expect: [{ case: measured, wanted_ms: 3000 }]
