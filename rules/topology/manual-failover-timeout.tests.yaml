tests:
  - name: it won an earlier election, and since then only another node has
    given:
      log_event:
        - { node: "h:4", file: a, since_start: 1, kind: manual-failover-timeout, last_at: "2026-11-25T10:00" }
        - { node: "h:4", file: a, since_start: 1, kind: election-won, last_at: "2026-11-25T09:00" }
        - { node: "h:4", file: a, since_start: 1, kind: node-failing, last_at: "2026-11-25T11:00" }
        - { node: "h:5", file: b, since_start: 1, kind: election-won, last_at: "2026-11-25T11:00" }
    expect: [{ node: "h:4" }]
  - name: the log does not reach back to the start
    given:
      log_event: [{ node: "h:4", file: a, kind: manual-failover-timeout, last_at: "2026-11-25T10:00" }]
    expect: [{ node: "h:4" }]
