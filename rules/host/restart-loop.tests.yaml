tests:
  - name: a health check or an operator
    given:
      log_event:
        - { node: "h:1", kind: ready, recent_count: 5, age_seconds: 2 }
        - { node: "h:1", kind: started, recent_count: 5, age_seconds: 2 }
        - { node: "h:1", kind: shutdown-requested, recent_count: 4 }
    expect: [{ how: shut_down, severity: null }]
  - name: it crashes
    given:
      log_event:
        - { node: "h:1", kind: ready, recent_count: 5, age_seconds: 2 }
        - { node: "h:1", kind: started, recent_count: 5, age_seconds: 2 }
        - { node: "h:1", kind: crash, recent_count: 4 }
    expect: []
  - name: the start timeout is shorter than the loading
    given:
      log_event:
        - { node: "h:1", kind: started, recent_count: 6, age_seconds: 2 }
        - { node: "h:1", kind: shutdown-requested, recent_count: 5 }
    expect: [{ stage: while_loading, severity: error }]
  - name: earlier this hour one was killed repeatedly, a watchdog restarted one, and an operator the third
    given:
      node: [{ node: "h:1", state: answered }, { node: "h:2", state: answered }, { node: "h:3", state: answered }]
      log_event:
        - { node: "h:1", kind: started, recent_count: 6, age_seconds: 600 }
        - { node: "h:2", kind: started, recent_count: 8, age_seconds: 600 }
        - { node: "h:2", kind: shutdown-requested, recent_count: 8 }
        - { node: "h:3", kind: started, recent_count: 6, age_seconds: 600 }
        - { node: "h:3", kind: shutdown-requested, recent_count: 5 }
    expect: [{ node: "h:1", how: killed, severity: null }, { node: "h:2", how: shut_down }]
  - name: three passes of a rolling restart
    given:
      log_event:
        - { node: "h:1", kind: started, recent_count: 4, age_seconds: 2 }
        - { node: "h:1", kind: shutdown-requested, recent_count: 3 }
      maintenance: [{ node: "h:1", recent_restarts: 3 }, { node: "h:2", recent_restarts: 0 }]
    expect: []
  - name: two servers share a log, and each counts the starts of both
    given:
      node: [{ node: "h:1", state: answered }, { node: "h:2", state: answered }]
      log_event:
        - { node: "h:1", file: /l, kind: started, first_at: "2026-12-17T10:00:00", recent_count: 4, age_seconds: 9 }
        - { node: "h:2", file: /l, kind: started, first_at: "2026-12-17T10:00:00", recent_count: 4, age_seconds: 9 }
    expect: []
  - name: one is killed while it loads and crashed last week; its neighbour crashes now, and a third was started once
    given:
      node: [{ node: "h:1", state: loading }, { node: "h:2", state: refused }, { node: "h:3", state: loading }]
      server_status: [{ node: "h:1", loading: 1 }, { node: "h:2", loading: 0 }, { node: "h:3", loading: 1 }]
      log_event:
        - { node: "h:1", file: /1, kind: started, first_at: "2026-12-17T10:00:00", recent_count: 5, age_seconds: 9 }
        - { node: "h:1", file: /1, kind: crash, recent_count: 0 }
        - { node: "h:2", file: /2, kind: ready, recent_count: 5 }
        - { node: "h:2", file: /2, kind: crash, recent_count: 5 }
        - { node: "h:3", file: /3, kind: started, first_at: "2026-12-17T10:00:00", recent_count: 1, age_seconds: 9 }
        - { node: "h:4", file: /4, kind: started, recent_count: 5, age_seconds: 9 }
    expect: [{ node: "h:1", how: killed, stage: while_loading }]
  - name: a log without the end of any start
    given: { reported_fault: [{ node: a, kind: unfinished-start }, { node: b, kind: exits }] }
    expect: [{ node: a }]
  - name: three clean restarts in a log that does not say when the server is ready
    given:
      node: [{ node: "h:1", state: answered }]
      server_status: [{ node: "h:1", loading: 0 }]
      log_event:
        - { node: "h:1", kind: started, recent_count: 4, age_seconds: 1 }
        - { node: "h:1", kind: shutdown-requested, recent_count: 3, age_seconds: 2 }
    expect: [{ stage: when_ready, severity: null }]
