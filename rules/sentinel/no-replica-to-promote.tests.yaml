tests:
  - name: of two groups, one has stale replicas for an unknown reason, and the other has none
    given:
      sentinel_master:
        - { node: "s:1", name: main, master: "h:1", down: 0, down_after_ms: 5000 }
        - { node: "s:1", name: cart, master: "g:1", down: 0, down_after_ms: 900000 }
      sentinel_replica:
        - { node: "s:1", name: main, replica: "h:2", down: 0, link_down_ms: 90000, priority: 100, offset: 10 }
        - { node: "s:1", name: main, replica: "h:3", down: 1, link_down_ms: 90000, priority: 100, offset: 20 }
      log_event:
        - { node: "h:2", kind: master-link-lost, age_seconds: 90 }
        - { node: "h:2", kind: master-wants-password, age_seconds: 900, since_start: 0 }
        - { node: "h:3", kind: master-wants-password, age_seconds: 900000 }
        - { node: "f:2", kind: master-wants-password, age_seconds: 9 }
      replication: [{ node: "h:1", replicas: 2 }]
      memory: [{ node: "f:1", policy: allkeys-lru }]
    expect: [{ name: main, why: stale, stale: "h:2" }, { name: cart, why: none, stale: null }]
  - name: the logged password has since been corrected
    given:
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", down: 1, down_ms: 100000, down_after_ms: 5000 }]
      sentinel_replica:
        - { node: "s:1", name: main, replica: "h:2", down: 0, link_status: err, link_down_ms: 3700000, priority: 100 }
      log_event: [{ node: "h:2", kind: master-refuses-password, age_seconds: 110 }]
      authentication:
        - { origin: "h:2", target: "h:1", purpose: replication, variant: running, result: accepted }
        - { origin: "h:2", target: "h:1", purpose: replication, variant: saved, result: unknown }
        - { origin: "h:3", target: "h:1", purpose: replication, variant: running, result: unknown }
        - { origin: "h:2", target: "h:3", purpose: replication, variant: running, result: unknown }
    expect: [{ why: wrong_password, obstacle: null }]
