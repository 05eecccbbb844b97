tests:
  - name: a script of two seconds, and a timeout of half a second
    given:
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", down_after_ms: 500 }]
      sentinel_replica: [{ node: "s:1", name: main, replica: "h:2" }]
      slow_entry: [{ node: "h:2", kind: slow, command: EVAL, duration_us: 2100000, age_seconds: 20 }]
      timeline: [{ node: "s:1", kind: master-switched, peer: "h:1", age_seconds: 21 }]
    expect: [{ name: main, server: "h:2", command: EVAL, pause_ms: 2100, wanted_ms: 6300, case: failed_over }]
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
  - name: the failovers were at another time or in another group, and so was the longer pause
    given:
      sentinel_master:
        - { node: "s:1", name: main, master: "h:1", down_after_ms: 500 }
        - { node: "g:26379", name: main, master: "g:1", down_after_ms: 30000 }
      slow_entry:
        - { node: "h:1", kind: slow, command: EVAL, duration_us: 2100000, age_seconds: 20 }
        - { node: "g:1", kind: slow, command: KEYS, duration_us: 9000000, age_seconds: 20 }
      timeline:
        - { node: "s:1", kind: master-switched, peer: "h:1", age_seconds: 300 }
        - { node: "s:1", kind: master-switched, peer: "g:1", age_seconds: 20 }
        - { node: "g:26379", kind: master-switched, peer: "g:1", age_seconds: 20 }
    expect: [{ server: "h:1", pause_ms: 2100, case: null }]
