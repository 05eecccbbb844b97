tests:
  - name: half of the master's
    given:
      member: [{ node: "h:9004", role: replica, master: "h:9001" }]
      memory: [{ node: "h:9004", limit_bytes: 50 }, { node: "h:9001", limit_bytes: 100 }]
    expect: [{ replica: "h:9004", limit_bytes: 50, master_limit_bytes: 100 }]
  - name: the master has no limit
    given:
      member: [{ node: "h:9004", role: replica, master: "h:9001" }]
      memory: [{ node: "h:9004", limit_bytes: 50 }, { node: "h:9001", limit_bytes: 0 }]
    expect: [{ replica: "h:9004" }]
  - name: equal
    given:
      member: [{ node: "h:9004", role: replica, master: "h:9001" }]
      memory: [{ node: "h:9004", limit_bytes: 100 }, { node: "h:9001", limit_bytes: 100 }]
    expect: []
  - name: the replica has no limit
    given:
      member: [{ node: "h:9004", role: replica, master: "h:9001" }]
      memory: [{ node: "h:9004", limit_bytes: 0 }, { node: "h:9001", limit_bytes: 100 }]
    expect: []
