tests:
  - name: FLUSHALL is renamed on the replica
    given:
      replica_link: [{ node: "h:2", master: "h:1", status: up, syncing: 0 }]
      node:
        - { node: "h:1", state: answered, keys: 170, command_count: 240 }
        - { node: "h:2", state: answered, keys: 10000, command_count: 239 }
      replication: [{ node: "h:2", role: slave, read_only: 1 }]
    expect: [{ replica: "h:2", master: "h:1", keys: 10000, master_keys: 170, how: other, severity: error }]
  - name: it evicts on its own
    given:
      replica_link: [{ node: "h:2", master: "h:1", status: up, syncing: 0 }]
      node:
        - { node: "h:1", state: answered, keys: 20000, command_count: 240 }
        - { node: "h:2", state: answered, keys: 12129, command_count: 240 }
      replication: [{ node: "h:2", role: slave, read_only: 1 }]
      activity: [{ node: "h:2", evicted_keys: 7871 }]
    expect: [{ replica: "h:2", how: evicts, evicts: 1 }]
  - name: a few keys are in transit
    given:
      replica_link: [{ node: "h:2", master: "h:1", status: up, syncing: 0 }]
      node:
        - { node: "h:1", state: answered, keys: 10050, command_count: 240 }
        - { node: "h:2", state: answered, keys: 10000, command_count: 240 }
      replication: [{ node: "h:2", role: slave, read_only: 1 }]
    expect: []
  - name: in a pasted log
    given: { reported_fault: [{ node: a, kind: replication-error, peer: m }, { node: b, kind: exits }] }
    expect: [{ replica: a }]
  - name: the key count is unknown in pasted INFO without the keyspace section
    given:
      replica_link: [{ node: "r:1", master: "m:1", status: up }]
      node: [{ node: "r:1", state: answered }, { node: "m:1", state: answered, keys: 5000 }]
      replication: [{ node: "r:1" }]
    expect: []
  - name: replicas that catch up or load are not compared, but their sibling is
    given:
      replica_link:
        - { node: "h:2", master: "h:1", status: up }
        - { node: "h:3", master: "h:1", status: up }
        - { node: "h:4", master: "h:1", status: up }
        - { node: "h:5", master: "h:1", status: up }
      node:
        - { node: "h:1", state: answered, keys: 9000 }
        - { node: "h:2", state: answered, keys: 10 }
        - { node: "h:3", state: answered, keys: 10 }
        - { node: "h:4", state: answered, keys: 10 }
        - { node: "h:5", state: loading, keys: 10 }
      replication:
        - { node: "h:1", offset: 9000000 }
        - { node: "h:2", offset: 9000000, read_only: 1 }
        - { node: "h:3", offset: 1000 }
        - { node: "h:4", offset: 8700000 }
        - { node: "h:5", offset: 9000000 }
      activity: [{ node: "h:1", evicted_keys: 50 }]
    expect: [{ replica: "h:2", how: other }]
  - name: clients keep temporary keys on a writable replica
    given:
      replica_link: [{ node: "h:2", master: "h:1", status: up }]
      node: [{ node: "h:1", state: answered, keys: 1000 }, { node: "h:2", state: answered, keys: 3000 }]
      replication: [{ node: "h:2", read_only: 0 }]
      keyspace: [{ node: "h:1", keys: 1000, expires: 0 }, { node: "h:2", keys: 3000, expires: 2000 }]
    expect: [{ how: writable, severity: null }]
