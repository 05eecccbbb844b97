tests:
  - name: the replica says so itself
    given:
      replica_link: [{ node: "h:9004", master: "h:9001", status: down }]
      node:
        - { node: "h:9001", flavour: valkey, version: 9.1.2, version_num: 90102, rdb_version: 80 }
        - { node: "h:9004", flavour: valkey, version: 8.1.8, version_num: 80108, rdb_version: 11 }
      log_event:
        - { node: "h:9004", file: /l, kind: rdb-version-too-new, since_start: 1,
            text: "Can't handle RDB format version 80" }
    expect: [{ replica: "h:9004", log: /l }]
  - name: Valkey 9.0 does not adapt itself
    given:
      replica_link: [{ node: "h:9004", master: "h:9001", status: down }]
      node:
        - { node: "h:9001", flavour: valkey, version: 9.0.0, version_num: 90000, rdb_version: 80 }
        - { node: "h:9004", flavour: valkey, version: 8.1.8, version_num: 80108, rdb_version: 11 }
    expect: [{ replica: "h:9004", master_rdb: 80, replica_rdb: 11 }]
  - name: Valkey 9.1 can't write a field with a TTL for an old replica
    given:
      replica_link: [{ node: "h:2", master: "h:1", status: down }]
      node:
        - { node: "h:1", flavour: valkey, version: 9.1.0, version_num: 90100, rdb_version: 80 }
        - { node: "h:2", flavour: redis, version: 7.2.11, version_num: 70211, rdb_version: 11 }
      keyspace: [{ node: "h:1", database: 0, field_expires: 1 }, { node: "h:1", database: 1, field_expires: 2 }]
      counter: [{ node: "h:1", name: sync_full, total: 3, trend: growing }]
    expect: [{ replica: "h:2", hashes: 3, severity: null }]
  - name: Redis 7.2 rejects SET IFEQ from Valkey 9.1
    given:
      replica_link: [{ node: "h:2", master: "h:1", status: up }, { node: "h:3", master: "h:1", status: up }]
      node:
        - { node: "h:1", flavour: valkey, version: 9.1.0, version_num: 90100, rdb_version: 80 }
        - { node: "h:2", flavour: redis, version: 7.2.11, version_num: 70211, rdb_version: 11 }
        - { node: "h:3", flavour: redis, version: 7.2.11, version_num: 70211, rdb_version: 11 }
      keyspace: [{ node: "h:1", database: 0, field_expires: 0 }, { node: "h:9", database: 0, field_expires: 1 }]
      activity: [{ node: "h:2", replication_errors: 2 }, { node: "h:3", replication_errors: 0 }]
    expect: [{ replica: "h:2", rejected: 2, severity: null }]
  - name: errors between equal versions, or before the link broke, are another matter
    given:
      replica_link: [{ node: "h:2", master: "h:1", status: up }, { node: "h:3", master: "h:1", status: down }]
      node:
        - { node: "h:1", flavour: redis, version: 8.2.3, version_num: 80203, rdb_version: 12 }
        - { node: "h:2", flavour: redis, version: 8.2.1, version_num: 80201, rdb_version: 12 }
        - { node: "h:3", flavour: redis, version: 7.4.1, version_num: 70401, rdb_version: 12 }
      activity: [{ node: "h:2", replication_errors: 2 }, { node: "h:3", replication_errors: 2 }]
    expect: []
  - name: a newer command in the same snapshot format
    given:
      replica_link: [{ node: "h:2", master: "h:1", status: up }]
      node:
        - { node: "h:1", flavour: redis, version: 8.2.3, version_num: 80203, rdb_version: 12 }
        - { node: "h:2", flavour: redis, version: 7.4.1, version_num: 70401, rdb_version: 12 }
      activity: [{ node: "h:2", replication_errors: 1 }]
    expect: [{ rejected: 1 }]
  - name: 8.6 follows 8.8 after a failover
    given:
      replica_link: [{ node: "h:2", master: "h:1", status: up }]
      node:
        - { node: "h:1", flavour: redis, version: 8.8.0, version_num: 80800, rdb_version: 14 }
        - { node: "h:2", flavour: redis, version: 8.6.2, version_num: 80602, rdb_version: 13 }
    expect: [{ replica: "h:2", severity: warning }]
  - name: Valkey reads Redis 7.2, and no later one
    given:
      replica_link: [{ node: "h:2", master: "h:1", status: down }, { node: "h:4", master: "h:3", status: down }]
      node:
        - { node: "h:1", flavour: redis, version: 8.8.0, version_num: 80800, rdb_version: 14 }
        - { node: "h:2", flavour: valkey, version: 9.1.0, version_num: 90100, rdb_version: 80 }
        - { node: "h:3", flavour: redis, version: 7.2.11, version_num: 70211, rdb_version: 11 }
        - { node: "h:4", flavour: valkey, version: 9.1.0, version_num: 90100, rdb_version: 80 }
    expect: [{ replica: "h:2" }]
  - name: a rolling upgrade in the right order
    given:
      replica_link:
        - { node: "h:9004", master: "h:9001", status: down }
        - { node: "h:9005", master: "h:9002", status: up }
      node:
        - { node: "h:9001", flavour: redis, version: 6.2.14, version_num: 60214, rdb_version: 9 }
        - { node: "h:9004", flavour: redis, version: 7.0.15, version_num: 70015, rdb_version: 10 }
        - { node: "h:9002", flavour: redis, version: 8.8.0, version_num: 80800, rdb_version: 14 }
        - { node: "h:9005", flavour: redis, version: 8.8.0, version_num: 80800, rdb_version: 14 }
    expect: []
  - name: a build of the tip may read anything
    given:
      replica_link: [{ node: "h:9004", master: "h:9001", status: down }]
      node:
        - { node: "h:9001", flavour: redis, version: 255.255.255, version_num: 2575755 }
        - { node: "h:9004", flavour: redis, version: 6.2.14, version_num: 60214, rdb_version: 9 }
    expect: []
  - name: the markers of a slot migration
    given:
      replica_link: [{ node: "h:2", master: "h:1", status: up }]
      node:
        - { node: "h:1", flavour: valkey, version_num: 90100, rdb_version: 80 }
        - { node: "h:2", flavour: redis, version_num: 70211, rdb_version: 11 }
      activity: [{ node: "h:2", replication_errors: 2 }]
      command_stat: [{ node: "h:1", command: "cluster|syncslots", calls: 4 }]
    expect: [{ how: marks, severity: warning }]
  - name: the complaint is from before the replica's upgrade, or from another replica
    given:
      replica_link: [{ node: "h:2", master: "h:1", status: down }]
      node:
        - { node: "h:1", flavour: valkey, version: 9.1.2, version_num: 90102, rdb_version: 80 }
        - { node: "h:2", flavour: valkey, version: 8.1.8, version_num: 80108, rdb_version: 11 }
      log_event:
        - { node: "h:2", kind: rdb-version-too-new, since_start: 0 }
        - { node: "h:2", kind: master-link-lost, since_start: 1 }
        - { node: "g:2", kind: rdb-version-too-new, since_start: 1 }
    expect: []
  - name: in a pasted log
    given: { reported_fault: [{ node: a, kind: rdb-version-too-new, peer: m }, { node: b, kind: exits }] }
    expect: [{ replica: a }]
  - name: during a rolling upgrade, a link is down without any full sync
    given:
      replica_link: [{ node: "h:2", master: "h:1", status: down }]
      node:
        - { node: "h:1", flavour: redis, version: 8.8.0, version_num: 80800, rdb_version: 13 }
        - { node: "h:2", flavour: redis, version: 7.2.11, version_num: 70211, rdb_version: 11 }
    expect: [{ how: next_sync, severity: warning }]
