tests:
  - name: only the error that the application reports proves something
    given:
      complaint: [{ error: CROSSSLOT }]
      node: [{ node: "h:1" }]
      error_stat: [{ node: "h:1", error: CROSSSLOT, count: 3 }, { node: "h:1", error: BUSY, count: 3 }]
    expect: [{ name: CROSSSLOT, severity: warning }, { name: BUSY, severity: null }]
  - name: a scan without an error message
    given:
      node: [{ node: "h:1" }]
      error_stat: [{ node: "h:1", error: CROSSSLOT, count: 3 }]
    expect: []
  - name: rcdoctor itself caused the NOAUTH errors
    given:
      complaint: [{ error: NOAUTH }]
      node: [{ node: "h:1" }]
      error_stat: [{ node: "h:1", error: NOAUTH, count: 5 }]
      command_stat: [{ node: "h:1", command: time, rejected: 1 }]
    expect: [{ name: NOAUTH, severity: null }]
  - name: OOM on a node that is still full, and READONLY on one that is a master by now
    given:
      complaint: [{ error: OOM }]
      node: [{ node: "h:1", role: master }]
      error_stat: [{ node: "h:1", error: OOM, count: 3 }, { node: "h:1", error: READONLY, count: 3 }]
      memory: [{ node: "h:1", used_bytes: 90, limit_bytes: 100 }]
    expect: [{ name: OOM, severity: warning }, { name: READONLY, severity: null }]
  - name: a master has redirected the client to the owner of the slot
    given:
      complaint: [{ symptom: moved, owner: "h:2" }]
      node: [{ node: "h:1", role: master }]
      error_stat: [{ node: "h:1", error: MOVED, count: 3 }]
    expect: [{ name: MOVED, severity: warning }]
  - name: a replica rejects reads although READONLY was sent
    given:
      complaint: [{ symptom: moved }]
      node: [{ node: "h:1", role: replica }]
      member: [{ node: "h:1", master: "h:2" }]
      error_stat: [{ node: "h:1", error: MOVED, count: 3 }]
      command_stat:
        - { node: "h:1", command: readonly, calls: 1 }
        - { node: "h:1", command: get, rejected: 3, failed: 0 }
    expect: [{ name: MOVED_BY_REPLICA }, { name: failed }, { name: reads_rejected, severity: warning }]
  - name: keys were evicted, expired while loading, and flushed, and a failover took place
    given:
      complaint: [{ symptom: data-lost }]
      node: [{ node: "h:1", role: master }]
      info:
        - { node: "h:1", field: evicted_keys, value: "5" }
        - { node: "h:1", field: rdb_last_load_keys_expired, value: "8333" }
        - { node: "h:1", field: expired_keys, value: "0" }
      command_stat: [{ node: "h:1", command: flushdb, calls: 1 }]
      cluster_info: [{ node: "h:1", votes_asked: 2 }]
      memory: [{ node: "h:1", limit_bytes: 100, policy: allkeys-lru }]
    expect:
      - { name: evicted_keys, severity: warning }
      - { name: rdb_last_load_keys_expired }
      - { name: flush }
      - { name: elected }
  - name: CLUSTER SETSLOT waited for a replica
    given:
      complaint: [{ error: NOREPLICAS }]
      node: [{ node: "h:1", flavour: valkey }]
      error_stat: [{ node: "h:1", error: NOREPLICAS, count: 1 }]
      command_stat: [{ node: "h:1", command: cluster|setslot, calls: 1 }]
      config: [{ node: "h:1", name: min-replicas-to-write, value: "0", origin: live }]
    expect: [{ name: NOREPLICAS }, { name: setslot, severity: warning }]
  - name: keys were evicted before the limit was removed
    given:
      complaint: [{ symptom: data-lost }]
      node: [{ node: "h:1" }]
      info: [{ node: "h:1", field: evicted_keys, value: "5" }]
      memory: [{ node: "h:1", limit_bytes: 0, policy: noeviction }]
    expect: [{ name: evicted_keys, severity: null }]
  - name: NOAUTH follows a wrong password
    given:
      complaint: [{ error: NOAUTH }]
      node: [{ node: "h:1" }]
      error_stat: [{ node: "h:1", error: NOAUTH, count: 20 }]
      acl_log: [{ node: "h:1", reason: auth, count: 20, age_seconds: 5 }]
    expect: [{ name: NOAUTH, severity: null }]
