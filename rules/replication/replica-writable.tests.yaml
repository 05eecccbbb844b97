tests:
  - name: set on a replica
    given: { replication: [{ node: "h:9004", role: slave, read_only: 0 }] }
    expect: [{ node: "h:9004" }]
  - name: the default
    given: { replication: [{ node: "h:9004", role: slave, read_only: 1 }] }
    expect: []
