tests:
  - name: promoted by hand
    given:
      node: [{ node: "h:1", keys: 5, uptime_seconds: 900 }, { node: "h:2", keys: 7, uptime_seconds: 900 }]
      replication:
        - { node: "h:1", role: master, replid: aa, replid2: "00" }
        - { node: "h:2", role: master, replid: bb, replid2: aa }
    expect: [{ master: "h:1", other: "h:2", keys: 5, other_keys: 7, history: aa }]
  - name: the old master has restarted from an RDB file
    given:
      node:
        - { node: "h:1", uptime_seconds: 900, cluster_enabled: 0 }
        - { node: "h:2", uptime_seconds: 60, cluster_enabled: 0 }
      replication:
        - { node: "h:1", role: master, replid: bb, replid2: aa }
        - { node: "h:2", role: master, replid: cc, replid2: aa }
    expect: [{ master: "h:2", other: "h:1" }]
  - name: of three masters without a former replication ID, an earlier scan saw one replicate from another
    given:
      node:
        - { node: "h:1", uptime_seconds: 60, cluster_enabled: 0 }
        - { node: "h:2", uptime_seconds: 900, cluster_enabled: 0 }
        - { node: "h:3", uptime_seconds: 900, cluster_enabled: 0 }
      replication:
        - { node: "h:1", role: master, replid: aa, replid2: "00" }
        - { node: "h:2", role: master, replid: bb, replid2: "00" }
        - { node: "h:3", role: master, replid: cc, replid2: "00" }
      recorded_link: [{ node: "h:2", master: "h:1" }]
    expect: [{ master: "h:1", other: "h:2" }]
  - name: the old master is a replica now
    given:
      node: [{ node: "h:1", keys: 5, uptime_seconds: 900 }, { node: "h:2", keys: 7, uptime_seconds: 900 }]
      replication: [{ node: "h:1", role: slave, replid: aa }, { node: "h:2", role: master, replid: bb, replid2: aa }]
    expect: []
  - name: the old master has just come back, and Sentinels see to it
    given:
      sentinel: [{ node: "h:26379" }]
      node: [{ node: "h:1", keys: 5, uptime_seconds: 9 }, { node: "h:2", keys: 7, uptime_seconds: 900 }]
      replication:
        - { node: "h:1", role: master, replid: aa, replid2: "00" }
        - { node: "h:2", role: master, replid: bb, replid2: aa }
    expect: []
  - name: a replica continues the same history
    given:
      node: [{ node: "h:1", keys: 5, uptime_seconds: 900 }, { node: "h:2", keys: 7, uptime_seconds: 900 }]
      replication:
        - { node: "h:1", role: master, replid: aa, replid2: "00" }
        - { node: "h:2", role: slave, replid: bb, replid2: aa }
    expect: []
  - name: a server without a history before this one
    given:
      node: [{ node: "h:1", keys: 5, uptime_seconds: 900 }]
      replication: [{ node: "h:1", role: master, replid: aa, replid2: aa }]
    expect: []
  - name: Sentinels have replaced a master that still takes writes
    given:
      sentinel: [{ node: "h:26379" }]
      node: [{ node: "h:1", keys: 5, uptime_seconds: 9 }, { node: "h:2", keys: 7, uptime_seconds: 900 }]
      replication: [{ node: "h:1", role: master, replid: cc }, { node: "h:2", role: master, replid: bb, replid2: aa }]
      copy: [{ node: "h:1", master: "h:2", place: memory, in_master: lacking, holds_master: lacking }]
    expect: [{ master: "h:1", other: "h:2", severity: critical }]
  - name: in a capture, promoted by hand
    given:
      traffic_action: [{ client: e, node: "b:6379", command: REPLICAOF, name: no one, seconds: 12.0, frame: 20 }]
      resync: [{ replica: b, master: "a:6379", answer: unknown }]
      traffic_command:
        - { client: g, node: "b:6379", command: SET, writes: 1, calls: 5, errors: 0, last_s: 20.0 }
        - { client: h, node: "a:6379", command: SET, writes: 1, calls: 5, errors: 0, last_s: 20.0 }
    expect: [{ case: capture, node: "b:6379", other: "a:6379", client: h }]
  - name: pods of one set in pasted text
    given: { reported_fault: [{ node: a0, peer: a1, kind: lone-master }, { node: a2, kind: other }] }
    expect: [{ case: reported, master: a1, other: a0 }]
  - name: in a capture, one replica moves on to another master, and one stays a master
    given:
      traffic_action:
        - { node: "b:1", command: REPLICAOF, name: no one, seconds: 1, frame: 5 }
        - { node: "c:1", command: REPLICAOF, name: no one, seconds: 1, frame: 5 }
      resync:
        - { replica: b, replica_port: 1, master: "a:1", frame: 1 }
        - { replica: b, replica_port: 1, master: "z:1", frame: 9 }
        - { replica: c, replica_port: 1, master: "a:1", frame: 1 }
      traffic_command:
        - { node: "a:1", client: x, writes: 1, calls: 1, errors: 0, last_s: 9 }
        - { node: "b:1", client: x, writes: 1, calls: 1, errors: 0, last_s: 2 }
        - { node: "c:1", client: x, writes: 1, calls: 1, errors: 0, last_s: 2 }
    expect: [{ node: "c:1", other: "a:1" }]
  - name: in a capture, by Sentinel, and one client stays
    given:
      traffic_sentinel:
        - { sentinel: "e:26379", name: shop, master: "a:6379", config_epoch: 0, first_s: 0.0, first_frame: 1 }
        - { sentinel: "e:26379", name: shop, master: "b:6379", config_epoch: 1, first_s: 12.0, first_frame: 20 }
      traffic_command:
        - { client: g, node: "b:6379", command: SET, writes: 1, calls: 5, errors: 0, last_s: 20.0 }
        - { client: h, node: "a:6379", command: SET, writes: 1, calls: 5, errors: 0, last_s: 20.0 }
    expect: [{ node: "b:6379", other: "a:6379", reason: sentinel }]
  - name: in a capture, by Sentinel, which makes the old one a replica after some seconds
    given:
      traffic_sentinel:
        - { sentinel: "e:26379", name: shop, master: "a:6379", config_epoch: 0, first_s: 0.0, first_frame: 1 }
        - { sentinel: "e:26379", name: shop, master: "b:6379", config_epoch: 1, first_s: 12.0, first_frame: 20 }
      resync: [{ replica: a, replica_port: 6379, master: "b:6379", answer: full, frame: 90 }]
      traffic_command:
        - { client: g, node: "b:6379", command: SET, writes: 1, calls: 5, errors: 0, last_s: 30.0 }
        - { client: h, node: "a:6379", command: SET, writes: 1, calls: 5, errors: 0, last_s: 20.0 }
    expect: []
  - name: in a capture, clients follow, or are refused, or the replica takes none
    given:
      traffic_action:
        - { client: e, node: "b:6379", command: REPLICAOF, name: no one, seconds: 12.0, frame: 20 }
        - { client: e, node: "d:6379", command: REPLICAOF, name: no one, seconds: 12.0, frame: 20 }
        - { client: e, node: "f:6379", command: REPLICAOF, name: no one, seconds: 12.0, frame: 20 }
      resync:
        - { replica: b, replica_port: 6379, master: "a:6379", answer: full }
        - { replica: d, replica_port: 6379, master: "c:6379", answer: full }
        - { replica: f, replica_port: 6379, master: "e:6379", answer: full }
      traffic_command:
        - { client: g, node: "b:6379", command: SET, writes: 1, calls: 5, errors: 0, last_s: 20.0 }
        - { client: g, node: "a:6379", command: SET, writes: 1, calls: 5, errors: 0, last_s: 13.0 }
        - { client: g, node: "d:6379", command: SET, writes: 1, calls: 5, errors: 0, last_s: 20.0 }
        - { client: g, node: "c:6379", command: SET, writes: 1, calls: 5, errors: 3, last_s: 20.0 }
        - { client: g, node: "e:6379", command: SET, writes: 1, calls: 5, errors: 0, last_s: 20.0 }
        - { client: g, node: "f:6379", command: GET, writes: 0, calls: 5, errors: 0, last_s: 20.0 }
      traffic_error: [{ client: g, node: "c:6379", command: SET, code: READONLY, count: 3 }]
    expect: []
  - name: the old master is back, Sentinels reach it, and a replica is down
    given:
      sentinel: [{ node: "h:26379" }]
      sentinel_replica: [{ replica: "h:1", down: 0 }, { replica: "h:3", down: 1 }]
      node: [{ node: "h:1", uptime_seconds: 9 }, { node: "h:2", uptime_seconds: 900 }]
      replication: [{ node: "h:1", role: master, replid: aa }, { node: "h:2", role: master, replid: bb, replid2: aa }]
    expect: []
  - name: the server that Sentinels chose has become a replica since
    given:
      node: [{ node: "h:1", keys: 5 }, { node: "h:2", keys: 7, role: replica }]
      replication: [{ node: "h:1", role: master, replid: cc }]
      copy: [{ node: "h:1", master: "h:2", place: memory, in_master: lacking, holds_master: lacking }]
    expect: []
  - name: in a capture, the replica is not promoted by hand, whatever else it is sent
    given:
      traffic_action:
        - { node: "b:1", command: REPLICAOF, name: no one, refusal: NOPERM, seconds: 1.0, frame: 2 }
        - { node: "b:1", command: REPLICAOF, name: no one, by_sentinel: 1, seconds: 1.0, frame: 3 }
        - { node: "b:1", command: REPLICAOF, name: "a:1", seconds: 1.0, frame: 4 }
      resync: [{ replica: b, replica_port: 1, master: "a:1" }]
      traffic_command: &writes
        - { client: x, node: "a:1", writes: 1, calls: 5, errors: 0, last_s: 20.0 }
        - { client: z, node: "b:1", writes: 1, calls: 5, errors: 0, last_s: 20.0 }
    expect: []
  - name: in a capture, Sentinels watch two groups, and one has had a failover
    given:
      traffic_sentinel:
        - { name: shop, master: "a:1", config_epoch: 0, first_s: 0.0, first_frame: 1 }
        - { name: cart, master: "b:1", config_epoch: 0, first_s: 0.0, first_frame: 1 }
        - { name: cart, master: "b:1", config_epoch: 2, first_s: 1.0, first_frame: 2 }
      traffic_command: *writes
    expect: []
  - name: in a capture, errors of others and syncs of others don't end the split
    given:
      traffic_sentinel: &failover
        - { name: shop, master: "a:1", config_epoch: 0, first_s: 0.0, first_frame: 1 }
        - { name: shop, master: "b:1", config_epoch: 1, first_s: 12.0, first_frame: 20 }
      traffic_command: *writes
      traffic_error:
        - { client: x, node: "a:1", code: WRONGTYPE }
        - { client: x, node: "c:1", code: READONLY }
        - { client: w, node: "b:1", code: READONLY }
      resync:
        - { replica: a, replica_port: 1, master: "b:1", frame: 5 }
        - { replica: c, replica_port: 1, master: "b:1", frame: 30 }
        - { replica: a, master: "other:1", frame: 30 }
    expect: [{ node: "b:1", other: "a:1" }]
  - name: in a capture, the new master has accepted no write since its promotion
    given:
      traffic_sentinel: *failover
      traffic_command:
        - { client: x, node: "a:1", writes: 1, calls: 5, errors: 0, last_s: 20.0 }
        - { client: x, node: "b:1", writes: 1, calls: 5, errors: 0, last_s: 3.0 }
        - { client: z, node: "b:1", writes: 1, calls: 5, errors: 5, last_s: 20.0 }
    expect: []
  - name: the replica has restarted, and an earlier scan shows which server was the master
    given:
      node:
        - { node: "h:1", uptime_seconds: 900, cluster_enabled: 0 }
        - { node: "h:2", uptime_seconds: 60, cluster_enabled: 0 }
      replication:
        - { node: "h:1", role: master, replid: bb, replid2: aa }
        - { node: "h:2", role: master, replid: cc, replid2: aa }
      recorded_link: [{ node: "h:2", master: "h:1" }]
    expect: [{ master: "h:1", other: "h:2" }]
  - name: the recorded links of other servers, and masters in a cluster, do not matter
    given:
      node:
        - { node: "c:1", uptime_seconds: 1, cluster_enabled: 1 }
        - { node: "c:2", uptime_seconds: 2, cluster_enabled: 1 }
        - { node: "h:1", uptime_seconds: 60, cluster_enabled: 0 }
        - { node: "h:2", uptime_seconds: 900, cluster_enabled: 0 }
      replication:
        - { node: "c:1", role: master, replid: dd, replid2: ff }
        - { node: "c:2", role: master, replid: ee, replid2: ff }
        - { node: "h:1", role: master, replid: bb, replid2: aa }
        - { node: "h:2", role: master, replid: cc, replid2: aa }
      recorded_link: [{ node: "h:1", master: "h:8" }, { node: "h:9", master: "h:2" }]
    expect: [{ master: "h:1", other: "h:2" }]
  - name: a replica with writes of its own is not a second master, nor is a replaced master without any
    given:
      node: [{ node: "h:1" }, { node: "h:2" }, { node: "h:3" }]
      replication: [{ node: "h:1", role: slave }, { node: "h:3", role: master }]
      copy:
        - { node: "h:1", master: "h:2", in_master: lacking }
        - { node: "h:3", master: "h:2", in_master: contained }
    expect: []
  - name: the Sentinels reach the second master, but have failed to demote it for a minute
    given:
      sentinel_master: [{ node: "s:1", name: main, master: "h:2", down: 0 }]
      sentinel_replica: [{ node: "s:1", name: main, replica: "h:1", down: 0, master_role_ms: 60000 }]
      node: [{ node: "h:1", uptime_seconds: 900 }, { node: "h:2", uptime_seconds: 900 }]
      replication: [{ node: "h:1", role: master, replid: aa }, { node: "h:2", role: master, replid: bb, replid2: aa }]
    expect: [{ master: "h:1", other: "h:2", severity: null }]
