tests:
  - name: an operator took over
    given:
      log_event:
        - { node: "h:4", file: /l, kind: takeover, count: 1, age_seconds: 600, last_at: "2026-11-25T10:00:00.000",
            text: Taking over the master (user request). }
    expect: [{ node: "h:4" }]
  - name: an election, or long ago
    given:
      log_event:
        - { node: "h:4", file: /l, kind: election-won, count: 1, age_seconds: 600, text: x }
        - { node: "h:5", file: /m, kind: takeover, count: 1, age_seconds: 31536000, text: x }
    expect: []
