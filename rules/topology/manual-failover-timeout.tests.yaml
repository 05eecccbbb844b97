tests:
  - name: it timed out an hour ago
    given:
      member: [{ node: "h:9001", role: master }, { node: "h:9004", role: replica }]
      log_event:
        - { node: "h:9004", file: /l, kind: manual-failover-timeout, count: 1, since_start: 1, age_seconds: 3600,
            last_at: "2026-11-25T10:00:00.000", text: Manual failover timed out. }
    expect: [{ node: "h:9004", count: 1, role: replica }]
  - name: the second try succeeded
    given:
      log_event:
        - { node: "h:9004", file: /l, kind: manual-failover-timeout, count: 1, since_start: 1, age_seconds: 3600,
            last_at: "2026-11-25T10:00:00.000", text: x }
        - { node: "h:9004", file: /l, kind: election-won, count: 1, since_start: 1, age_seconds: 3000,
            last_at: "2026-11-25T10:10:00.000", text: x }
    expect: []
  - name: last month, or before the last start
    given:
      log_event:
        - { node: "h:9004", file: /l, kind: manual-failover-timeout, count: 1, since_start: 1, age_seconds: 2592000,
            last_at: "2026-10-25T10:00:00.000", text: x }
        - { node: "h:9005", file: /m, kind: manual-failover-timeout, count: 1, since_start: 0, age_seconds: 60,
            last_at: "2026-11-25T10:00:00.000", text: x }
    expect: []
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
  - name: the master and the replica have logged the same attempt
    given:
      log_event:
        - { node: "h:1", file: /1, kind: manual-failover-timeout, age_seconds: 9 }
        - { node: "h:4", file: /4, kind: manual-failover-timeout, age_seconds: 9 }
      member: [{ node: "h:1", role: master }, { node: "h:4", role: replica, master: "h:1" }]
    expect: [{ node: "h:4" }]
