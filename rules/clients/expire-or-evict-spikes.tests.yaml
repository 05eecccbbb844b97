tests:
  - name: a cycle of 300 ms
    given: { latency_event: [{ node: "h:9001", event: expire-cycle, age_seconds: 60, last_ms: 300, max_ms: 300 }] }
    expect: [{ node: "h:9001", what: expire-cycle, longest_ms: 300 }]
  - name: a fifth of the time
    given:
      rate:
        - { node: "h:1", name: expire_cycle_cpu_milliseconds, per_second: 200, window_ms: 1000 }
    expect: [{ node: "h:1", what: expire_share }]
  - name: short, long ago, another event
    given:
      latency_event:
        - { node: "h:9001", event: expire-cycle, age_seconds: 6, last_ms: 30, max_ms: 300 }
        - { node: "h:9001", event: eviction-del, age_seconds: 60000, last_ms: 300, max_ms: 300 }
        - { node: "h:9001", event: fork, age_seconds: 60, last_ms: 300, max_ms: 300 }
    expect: []
  - name: a small share, and another counter
    given:
      rate:
        - { node: "h:1", name: expire_cycle_cpu_milliseconds, per_second: 20, window_ms: 1000 }
        - { node: "h:3", name: expired_keys, per_second: 900, window_ms: 1000 }
    expect: []
  - name: a backlog of expired keys counts only until the second measurement
    given:
      rate:
        - { node: "h:1", name: expire_cycle_cpu_milliseconds, per_second: 0, window_ms: 5 }
        - { node: "h:2", name: expire_cycle_cpu_milliseconds, per_second: 9, window_ms: 2032 }
      info:
        - { node: "h:1", field: expired_stale_perc, value: "40.12" }
        - { node: "h:2", field: expired_stale_perc, value: "40.12" }
    expect: [{ node: "h:1", what: expire_share }]
