tests:
  - name: a script of two seconds, and a timeout of half a second
    given:
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", down_after_ms: 500 }]
      sentinel_replica: [{ node: "s:1", name: main, replica: "h:2" }]
      slow_entry: [{ node: "h:2", kind: slow, command: EVAL, duration_us: 2100000, age_seconds: 20 }]
      log_event: [{ node: "s:1", kind: sentinel-failover, recent_count: 5, age_seconds: 10, text: +switch-master }]
    expect: [{ name: main, server: "h:2", command: EVAL, pause_ms: 2100, wanted_ms: 6300, times: 5, case: failed_over }]
  - name: a server of another group
    given:
      sentinel_master:
        - { node: "s:1", name: main, master: "h:1", down_after_ms: 500 }
        - { node: "s:1", name: cache, master: "h:7", down_after_ms: 30000 }
      slow_entry: [{ node: "h:7", kind: slow, command: EVAL, duration_us: 2100000, age_seconds: 20 }]
    expect: []
  - name: long ago
    given:
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", down_after_ms: 500 }]
      slow_entry: [{ node: "h:1", kind: slow, command: EVAL, duration_us: 2100000, age_seconds: 9000 }]
    expect: []
  - name: a requested failover is not attributed to the pause
    given:
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", down_after_ms: 500 }]
      slow_entry: [{ node: "h:1", kind: slow, command: keys, duration_us: 900000, age_seconds: 5 }]
      log_event: [{ node: "s:1", kind: sentinel-failover, recent_count: 1, age_seconds: 10 }]
      maintenance: [{ node: "s:1", recent_failovers: 1 }, { node: "s:2", recent_failovers: 0 }]
    expect: [{ times: 0 }]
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
