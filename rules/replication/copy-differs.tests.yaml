tests:
  - name: FLUSHALL is renamed on the replica
    given:
      replica_link: [{ node: "h:2", master: "h:1", status: up, syncing: 0 }]
      node:
        - { node: "h:1", state: answered, keys: 170, command_count: 240 }
        - { node: "h:2", state: answered, keys: 10000, command_count: 239 }
      replication: [{ node: "h:2", role: slave, read_only: 1 }]
    expect: [{ replica: "h:2", master: "h:1", keys: 10000, master_keys: 170, how: renamed }]
  - name: it evicts on its own
    given:
      replica_link: [{ node: "h:2", master: "h:1", status: up, syncing: 0 }]
      node:
        - { node: "h:1", state: answered, keys: 20000, command_count: 240 }
        - { node: "h:2", state: answered, keys: 12129, command_count: 240 }
      replication: [{ node: "h:2", role: slave, read_only: 1 }]
      activity: [{ node: "h:2", evicted_keys: 7871 }]
    expect: [{ replica: "h:2", how: evicts, evicts: 1 }]
  - name: one of the replicas behind NAT has stopped acknowledging
    given:
      replica_link: [{ node: "h:2", master: "h:1", status: up, attached: null }]
      attached_replica:
        - { node: "h:1", replica: "a:2", member: null, lag_seconds: 0 }
        - { node: "h:1", replica: "b:2", member: null, lag_seconds: 17 }
      node: [{ node: "h:1", state: answered, keys: 2000 }, { node: "h:2", state: answered, keys: 1000 }]
      replication: [{ node: "h:2", role: slave, read_only: 1 }]
    expect: []
  - name: a few keys are in transit
    given:
      replica_link: [{ node: "h:2", master: "h:1", status: up, syncing: 0 }]
      node:
        - { node: "h:1", state: answered, keys: 10050, command_count: 240 }
        - { node: "h:2", state: answered, keys: 10000, command_count: 240 }
      replication: [{ node: "h:2", role: slave, read_only: 1 }]
    expect: []
  - name: replicas that catch up or load are not compared, but their sibling is
    given:
      replica_link:
        - { node: "h:2", master: "h:1", status: up, attached: 1 }
        - { node: "h:3", master: "h:1", status: up, attached: 1 }
        - { node: "h:4", master: "h:1", status: up, attached: 1 }
        - { node: "h:5", master: "h:1", status: up, attached: 1 }
      node:
        - { node: "h:1", state: answered, keys: 9000 }
        - { node: "h:2", state: answered, keys: 10 }
        - { node: "h:3", state: answered, keys: 10 }
        - { node: "h:4", state: answered, keys: 10 }
        - { node: "h:5", state: loading, keys: 10 }
      replication: [{ node: "h:2", read_only: 1 }, { node: "h:3" }, { node: "h:4" }, { node: "h:5" }]
      activity: [{ node: "h:1", evicted_keys: 50 }]
      attached_replica:
        - { node: "h:1", replica: "h:3", lag_bytes: 9000000, lag_seconds: 0 }
        - { node: "h:1", replica: "h:4", lag_bytes: 0, lag_seconds: 20 }
    expect: [{ replica: "h:2", how: other }]
  - name: in a pasted log
    given: { reported_fault: [{ node: a, kind: replication-error, peer: m }, { node: b, kind: exits }] }
    expect: [{ replica: a }]
  - name: the key count is unknown in pasted INFO without the keyspace section
    given:
      replica_link: [{ node: "r:1", master: "m:1", status: up }]
      node: [{ node: "r:1", state: answered }, { node: "m:1", state: answered, keys: 5000 }]
      replication: [{ node: "r:1" }]
    expect: []
