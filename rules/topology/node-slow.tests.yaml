tests:
  - name: one of three gets little CPU time
    given:
      node:
        - { node: "h:1", state: answered, reply_ms: 4.0 }
        - { node: "h:2", state: answered, reply_ms: 3.0 }
        - { node: "h:3", state: answered, reply_ms: 900.0 }
    expect: [{ node: "h:3", ms: 900, usual_ms: 4 }]
  - name: all are as slow
    given:
      node:
        - { node: "h:1", state: answered, reply_ms: 700.0 }
        - { node: "h:2", state: answered, reply_ms: 800.0 }
        - { node: "h:3", state: answered, reply_ms: 900.0 }
    expect: []
  - name: two timed nodes are too few to compare
    given:
      node: [{ node: "h:1", state: answered, reply_ms: 4.0 }, { node: "h:2", state: answered, reply_ms: 900.0 }]
    expect: []
  - name: nodes that were not timed do not shift the median
    given:
      node:
        - { node: "h:1", state: answered, reply_ms: 4.0 }
        - { node: "h:2", state: answered, reply_ms: 4.0 }
        - { node: "h:3", state: answered, reply_ms: 900.0 }
        - { node: "h:4", state: answered }
        - { node: "h:5", state: answered }
        - { node: "h:6", state: answered }
    expect: [{ node: "h:3" }]
  - name: a pause is longer than the timeout of the client
    given:
      complaint: [{ timeout_ms: 150 }]
      ping_series: [{ node: "h:1", pauses: 1, worst_ms: 300, window_ms: 5000 }]
    expect: [{ case: pauses, severity: null }]
  - name: one pause proves nothing if the timeout is not known
    given:
      complaint: [{ symptom: timeout }]
      ping_series: [{ node: "h:1", pauses: 1, worst_ms: 300, window_ms: 5000 }]
    expect: [{ case: pauses, severity: notice }]
