title: A replica can't read what its newer master sends
severity: critical
applies: ">=3.0"
key: [replica]
subjects: [replica, master]
sql: |
  SELECT l.node AS replica, l.master AS master, r.flavour || ' ' || r.version AS replica_version,
    m.flavour || ' ' || m.version AS master_version, r.rdb_version AS replica_rdb, m.rdb_version AS master_rdb, e.text AS text,
    e.file AS log
  FROM replica_link AS l
  JOIN node AS r ON r.node = l.node
  JOIN node AS m ON m.node = l.master
  LEFT JOIN log_event AS e ON e.node = l.node AND e.kind = 'rdb-version-too-new' AND e.since_start = 1
  WHERE l.status = 'down' AND m.rdb_version > r.rdb_version
    -- From Valkey 9.1 on a master can write for older replicas in their version, so there only the replica's own word counts.
    AND (m.flavour = 'redis' OR m.version_num < 90100 OR e.kind IS NOT NULL)
message: "{replica:node} ({replica_version}) cannot load what {master:node} ({master_version}) sends: its format is too new"
impact: "the replica has no data and can't take over, and it keeps requesting a full sync"
explain: |
  A full sync is an RDB, and an RDB has a version: 8 with Redis 4.0, 9 with 5 and 6, 10 with 7.0, 11 with 7.2 and Valkey to 8, 12 with
  7.4 to 8.4, 13 with 8.6, 80 with Valkey 9. A server reads all older ones and no newer one: "Can't handle RDB format version".
  In an upgrade it comes from upgrading the masters first, or from a failover back to an old node.
explains:
  - replication/link-flapping
  - replication/replication-link-down
  - replication/full-sync-loop
  - topology/orphaned-master
  - topology/no-replica-can-take-over
evidence:
  - { source: "{replica:node} {replica_version}", text: "reads RDB versions up to {replica_rdb}" }
  - { source: "{master:node} {master_version}", text: "writes RDB version {master_rdb}" }
  - { source: "{log}", text: "{text}" }
falsepositives:
  - "The link is down for another reason in the middle of a rolling upgrade that goes the right way round."
references:
  - "redis/redis#994"
  - "src/rdb.h"
fix:
  - advice: |
      Upgrade the replica to the version of its master, replicas before masters: {replica} first, then fail over to it, then the old
      master. You can't downgrade with newer data.
tests:
  - name: the master was upgraded first
    given:
      replica_link: [{ node: "h:9004", master: "h:9001", status: down }]
      node:
        - { node: "h:9001", flavour: redis, version: 7.0.15, version_num: 70015, rdb_version: 10 }
        - { node: "h:9004", flavour: redis, version: 6.2.14, version_num: 60214, rdb_version: 9 }
    expect: [{ replica: "h:9004", master_rdb: 10, replica_rdb: 9 }]
  - name: the replica says so itself
    given:
      replica_link: [{ node: "h:9004", master: "h:9001", status: down }]
      node:
        - { node: "h:9001", flavour: valkey, version: 9.1.2, version_num: 90102, rdb_version: 80 }
        - { node: "h:9004", flavour: valkey, version: 8.1.8, version_num: 80108, rdb_version: 11 }
      log_event: [{ node: "h:9004", file: /l, kind: rdb-version-too-new, count: 9, since_start: 1, text: "Can't handle RDB format version 80" }]
    expect: [{ replica: "h:9004", log: /l }]
  - name: Valkey 9.0 does not adapt itself
    given:
      replica_link: [{ node: "h:9004", master: "h:9001", status: down }]
      node:
        - { node: "h:9001", flavour: valkey, version: 9.0.0, version_num: 90000, rdb_version: 80 }
        - { node: "h:9004", flavour: valkey, version: 8.1.8, version_num: 80108, rdb_version: 11 }
    expect: [{ replica: "h:9004", master_rdb: 80, replica_rdb: 11 }]
  - name: Valkey 9.1 adapts itself
    given:
      replica_link: [{ node: "h:9004", master: "h:9001", status: down }]
      node:
        - { node: "h:9001", flavour: valkey, version: 9.1.2, version_num: 90102, rdb_version: 80 }
        - { node: "h:9004", flavour: valkey, version: 8.1.8, version_num: 80108, rdb_version: 11 }
    expect: []
  - name: a rolling upgrade in the right order, and a link that is up
    given:
      replica_link: [{ node: "h:9004", master: "h:9001", status: down }, { node: "h:9005", master: "h:9002", status: up }]
      node:
        - { node: "h:9001", flavour: redis, version: 6.2.14, version_num: 60214, rdb_version: 9 }
        - { node: "h:9004", flavour: redis, version: 7.0.15, version_num: 70015, rdb_version: 10 }
        - { node: "h:9002", flavour: redis, version: 7.0.15, version_num: 70015, rdb_version: 10 }
        - { node: "h:9005", flavour: redis, version: 6.2.14, version_num: 60214, rdb_version: 9 }
    expect: []
  - name: a build of the tip may read anything
    given:
      replica_link: [{ node: "h:9004", master: "h:9001", status: down }]
      node:
        - { node: "h:9001", flavour: redis, version: 255.255.255, version_num: 2575755 }
        - { node: "h:9004", flavour: redis, version: 6.2.14, version_num: 60214, rdb_version: 9 }
    expect: []
