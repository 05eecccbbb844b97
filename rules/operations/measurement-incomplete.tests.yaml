tests:
  - name: two nodes refuse the same command, and one is silent
    given:
      measurement_gap:
        - { node: "h:1", reason: refused, command: SCAN }
        - { node: "h:2", reason: refused, command: SCAN }
        - { node: "h:3", reason: no_answer }
    expect: [{ reason: refused, nodes: "h:1, h:2", commands: SCAN }, { reason: no_answer }]
  - name: a script may contain a costly command
    given:
      ping_series: [{ node: "h:1", window_ms: 5000, busy_ms: 900, commands: 500, stalls: 0, stalled_ms: 0 }]
      load_share: [{ node: "h:1", resource: time, part: unaccounted, amount: 800, command: EVAL or KEYS }]
    expect: [{ case: unaccounted }]
  - name: nothing happened during the measurement
    given:
      complaint: [{ symptom: slow }]
      ping_series: [{ node: "h:1", window_ms: 5000, busy_ms: 100, commands: 500, stalls: 0, stalled_ms: 0 }]
    expect: [{ case: quiet, seconds: 5 }]
  - name: a stall was seen
    given:
      complaint: [{ symptom: slow }]
      ping_series:
        - { node: "h:1", window_ms: 5000, busy_ms: 100, commands: 500, stalls: 1, stalled_ms: 90, worst_ms: 90 }
    expect: []
