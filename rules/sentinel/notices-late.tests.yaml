tests:
  - name: ten minutes, and only a replica is down
    given:
      node: [{ node: "h:2", state: refused }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", down_after_ms: 600000, down: 0 }]
    expect: [{ name: main, master: "h:1", seconds: 600, state: null, nodes: "s:1" }]
  - name: a minute, and the master is down
    given:
      node: [{ node: "h:1", state: refused }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", down_after_ms: 60000, down: 0 }]
      sentinel_replica: &replica [{ node: "s:1", name: main, replica: "h:2", ok_reply_age_ms: 300, priority: 100 }]
    expect: [{ name: main, case: master_down }]
  - name: the only replica is down too, so the timeout delays nothing
    given:
      node: [{ node: "h:1", state: refused }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", down_after_ms: 60000, down: 0 }]
      sentinel_replica: [{ node: "s:1", name: main, replica: "h:2", ok_reply_age_ms: 70000, priority: 100 }]
    expect: []
  - name: the default
    given:
      node: [{ node: "h:1", state: refused }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", down_after_ms: 30000, down: 0 }]
      sentinel_replica: *replica
    expect: []
  - name: a minute, and they have noticed
    given:
      node: [{ node: "h:1", state: refused }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", down_after_ms: 60000, down: 1 }]
      sentinel_replica: *replica
    expect: []
  - name: the Sentinels reach a master that refuses only rcdoctor
    given:
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", down: 0, down_after_ms: 60000, ok_reply_age_ms: 300 }]
      sentinel_replica: *replica
      node: [{ node: "h:1", state: refused }]
    expect: []
