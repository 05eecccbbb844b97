tests:
  - name: the failovers are old or another Sentinel's, and the longer pause is in another installation
    given:
      sentinel_master:
        - { node: "s:1", name: main, master: "h:1", down_after_ms: 500 }
        - { node: "g:26379", name: main, master: "g:1", down_after_ms: 30000 }
      slow_entry:
        - { node: "h:1", kind: slow, command: EVAL, duration_us: 2100000, age_seconds: 20 }
        - { node: "g:1", kind: slow, command: KEYS, duration_us: 9000000, age_seconds: 20 }
      log_event:
        - { node: "s:1", kind: sentinel-failover, recent_count: 5, age_seconds: 9000 }
        - { node: "s:1", kind: sentinel-failover-aborted, recent_count: 1, age_seconds: 10 }
        - { node: "g:26379", kind: sentinel-failover, recent_count: 2, age_seconds: 10 }
    expect: [{ server: "h:1", pause_ms: 2100, times: null }]
