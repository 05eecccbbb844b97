tests:
  - name: five pauses
    given:
      config: [{ node: "h:9001", name: latency-monitor-threshold, value: "0", origin: live }]
      slow_entry:
        - { node: "h:9001", kind: slow, command: a, duration_us: 200000, age_seconds: 1 }
        - { node: "h:9001", kind: slow, command: b, duration_us: 300000, age_seconds: 2 }
        - { node: "h:9001", kind: slow, command: c, duration_us: 200000, age_seconds: 3 }
        - { node: "h:9001", kind: slow, command: d, duration_us: 200000, age_seconds: 4 }
        - { node: "h:9001", kind: slow, command: "e", duration_us: 200000, age_seconds: 5 }
    expect: [{ node: "h:9001", times: 5, longest_ms: 300 }]
  - name: off, and nothing is slow; or on
    given:
      config:
        - { node: "h:9001", name: latency-monitor-threshold, value: "0", origin: live }
        - { node: "h:9002", name: latency-monitor-threshold, value: "100", origin: live }
      slow_entry: [{ node: "h:9001", kind: slow, command: a, duration_us: 20000, age_seconds: 1 }]
    expect: []
