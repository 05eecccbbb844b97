tests:
  - name: priority 0 everywhere
    given:
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", down: 0 }]
      sentinel_replica: [{ node: "s:1", name: main, replica: "h:2", down: 0, link_status: ok, priority: 0 }]
    expect: [{ name: main, master: "h:1", node: "s:1", replicas: 1, replica: "h:2", why: priority, master_down: 0 }]
  - name: a cache without replicas
    given:
      sentinel_master: [{ node: "s:1", name: cache, master: "h:1", down: 0 }]
      memory: [{ node: "h:1", policy: allkeys-lru }]
    expect: []
  - name: the only one is down
    given:
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", down: 0 }]
      sentinel_replica: [{ node: "s:1", name: main, replica: "h:2", down: 1, link_status: ok, priority: 100 }]
    expect: []
  - name: one is down, the other has priority 0
    given:
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", down: 1 }]
      sentinel_replica:
        - { node: "s:1", name: main, replica: "h:2", down: 1, link_status: err, priority: 100 }
        - { node: "s:1", name: main, replica: "h:3", down: 0, link_status: err, priority: 0 }
    expect: [{ name: main, replicas: 2, why: running_priority, never: "h:3" }]
  - name: one never, one lost its master long ago
    given:
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", down: 0, down_after_ms: 5000 }]
      sentinel_replica:
        - { node: "s:1", name: main, replica: "h:2", down: 0, link_status: err, link_down_ms: 90000, priority: 100 }
        - { node: "s:1", name: main, replica: "h:3", down: 0, link_status: ok, priority: 0 }
    expect: [{ name: main, master: "h:1", node: "s:1", replicas: 2, replica: "h:2", why: mixed }]
  - name: one can, a copy elsewhere never does
    given:
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", down: 0 }]
      sentinel_replica:
        - { node: "s:1", name: main, replica: "h:2", down: 0, link_status: ok, priority: 100 }
        - { node: "s:1", name: main, replica: "h:3", down: 0, link_status: ok, priority: 0 }
    expect: []
  - name: the master is down, so all links are
    given:
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", down: 1, down_ms: 100000, down_after_ms: 5000 }]
      sentinel_replica:
        - { node: "s:1", name: main, replica: "h:2", down: 0, link_status: err, link_down_ms: 104000, priority: 100 }
    expect: []
  - name: the link had been down for a wrong password when the master died
    given:
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", down: 1, down_ms: 100000, down_after_ms: 5000 }]
      sentinel_replica:
        - { node: "s:1", name: main, replica: "h:2", down: 0, link_status: err, link_down_ms: 3700000, priority: 100 }
      log_event:
        - { node: "h:2", file: /l, kind: master-refuses-password, age_seconds: 110,
            text: "Unable to AUTH to MASTER: -WRONGPASS" }
      authentication:
        - { origin: "h:2", target: "h:1", purpose: replication, variant: running, result: unknown }
    expect: [{ why: wrong_password, shut_out: "h:2", obstacle: wrong_password, unexplained: null }]
  - name: stated in pasted text or a log (no-replicas)
    given:
      reported_fault:
        - { node: "h:1", kind: no-replicas, peer: "m:1", text: x }
        - { node: "h:9", kind: other, peer: "m:1", text: x }
    expect: [{ case: reported, node: "h:1" }]
  - name: files that may not describe the replicas
    given:
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", down: 0, may_lack_replicas: 1 }]
    expect: []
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
  - name: Sentinel counts and promotes a replica with "replica-announced no", but does not list it
    given:
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", down: 1, replicas: 2 }]
      sentinel_replica: [{ node: "s:1", name: main, replica: "h:2", priority: 0, down: 0 }]
    expect: []
  - name: Sentinel has not discovered a new replica yet
    given:
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", down: 0, replicas: 0 }]
      replication: [{ node: "h:1", role: master, replicas: 1 }]
    expect: []
  - name: in a capture, the only replica reports priority 0; another master has a candidate
    given:
      traffic_sentinel:
        - { sentinel: "s:1", name: shop, master: "a:1" }
        - { sentinel: "s:1", name: cart, master: "c:1" }
      traffic_replica:
        - { node: "b:1", master: "a:1", priority: 0, first_frame: 7 }
        - { node: "d:1", master: "c:1", priority: 0, first_frame: 8 }
        - { node: "e:1", master: "c:1", priority: 100, first_frame: 9 }
    expect: [{ case: capture, name: shop, replicas: "b:1" }]
  - name: a failover was aborted while every replica is down
    given:
      complaint: [{ symptom: no-failover }]
      sentinel_replica: [{ node: "s:1", name: main, replica: "h:2", down: 1 }]
    expect: [{ case: all_down }]
