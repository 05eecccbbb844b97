tests:
  - name: one
    given:
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", down_after_ms: 5000 }]
      log_event: [{ node: "s:1", kind: sentinel-failover, recent_count: 1, age_seconds: 10, text: +switch-master }]
    expect: []
  - name: yesterday
    given:
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", down_after_ms: 5000 }]
      log_event: [{ node: "s:1", kind: sentinel-failover, recent_count: 4, age_seconds: 90000, text: +switch-master }]
    expect: []
  - name: one Sentinel monitors two groups, and only one of them fails over often
    given:
      sentinel_master:
        - { node: "s:1", name: cache, master: "g:1" }
        - { node: "s:1", name: main, master: "h:1", down_after_ms: 5000 }
      sentinel_replica: [{ node: "s:1", name: main, replica: "h:2" }]
      timeline:
        - { node: "s:1", kind: master-switched, peer: "h:1", age_seconds: 10 }
        - { node: "s:1", kind: master-switched, peer: "h:2", age_seconds: 100 }
        - { node: "s:1", kind: master-switched, peer: "h:1", age_seconds: 200 }
        - { node: "s:1", kind: master-switched, peer: "h:2", age_seconds: 900 }
        - { node: "s:1", kind: master-switched, peer: "g:1", age_seconds: 10 }
    expect: [{ master: "h:1", name: main, times: 3, nodes: "s:1", wanted_ms: 30000 }]
  - name: requested failovers do not count
    given:
      sentinel_master: [{ node: "s:1", name: main, master: "h:1" }]
      timeline: [&switch { node: "s:1", kind: master-switched, peer: "h:1", age_seconds: 10 }, *switch, *switch]
      maintenance: [{ node: "s:1", recent_failovers: 1 }]
    expect: []
