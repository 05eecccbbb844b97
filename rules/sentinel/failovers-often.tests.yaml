tests:
  - name: four in ten minutes, in one of two installations
    given:
      sentinel_master:
        - { node: "g:26379", name: cache, master: "g:1" }
        - { node: "s:1", name: main, master: "h:1", down_after_ms: 5000 }
      log_event: [{ node: "s:1", kind: sentinel-failover, recent_count: 4, age_seconds: 10, text: +switch-master }]
    expect: [{ master: "h:1", name: main, times: 4, nodes: "s:1", wanted_ms: 30000 }]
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
  - name: requested failovers do not count, and do not hide the others
    given:
      sentinel_master: [{ node: "s:1", name: main, master: "h:1" }, { node: "s:2", name: cache, master: "h:2" }]
      log_event:
        - { node: "s:1", kind: sentinel-failover, recent_count: 4, age_seconds: 10 }
        - { node: "s:2", kind: sentinel-failover, recent_count: 4, age_seconds: 10 }
      maintenance: [{ node: "s:1", recent_failovers: 4 }, { node: "s:2", recent_failovers: 1 }]
    expect: [{ master: "h:2", times: 3 }]
