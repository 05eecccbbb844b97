tests:
  - name: the replica is frozen
    given: { replication: [{ node: "h:1", failover_state: waiting-for-sync }] }
    expect: [{ node: "h:1" }]
  - name: no failover
    given: { replication: [{ node: "h:1", failover_state: no-failover }] }
    expect: []
