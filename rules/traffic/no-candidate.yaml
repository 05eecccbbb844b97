title: A master failed and no replica asks to take over
severity: critical
applies: ">=3.0"
key: [subject]
subjects: { subject: node, slots: slots }
parameters:
  seconds: { default: 3, unit: "s", meaning: "time after FAIL within which a replica must have asked for votes" }
sql: |
  SELECT f.subject AS subject, MIN(f.frame) AS frame, MIN(f.at) AS at, b.slot_count AS slot_count, b.slots AS slots,
    COUNT(DISTINCT r.id) AS replicas, MIN(r.node) AS replica, MIN(CASE WHEN r.replication_offset > 1 THEN r.node END) AS heir,
    CASE WHEN COUNT(r.id) = 0 THEN 'it has no live replica'
      WHEN MIN(r.no_failover) = 1 THEN 'its replicas have cluster-replica-no-failover yes'
      WHEN MAX(r.replication_offset) <= 1 THEN 'its replicas have never synced'
      ELSE 'its replicas probably consider their data too old (cluster-replica-validity-factor)' END AS why
  FROM traffic_event AS f
  JOIN bus_node AS b ON b.node = f.subject AND b.role = 'master' AND b.slot_count > 0
  LEFT JOIN bus_node AS r ON r.master_id = b.id AND r.role = 'replica' AND r.last_s > f.seconds
  WHERE f.kind = 'fail'
    AND NOT EXISTS (
      SELECT 1 FROM traffic_event AS e
      WHERE e.kind IN ('election', 'manual_failover', 'promoted', 'back') AND e.frame > f.frame AND e.seconds - f.seconds <= :seconds + 60
        AND (e.kind <> 'back' OR e.node = f.subject)
    )
    -- The rest of the cluster must have been heard long enough for its silence to mean something.
    AND (SELECT MAX(n.last_s) FROM bus_node AS n) - f.seconds >= :seconds
  GROUP BY f.subject
message: "{subject:node} failed in frame {frame} and no replica asked to take over its {slot_count:plural(slot)}: {why}"
impact: "these slots are down until the master comes back; with full coverage required the whole cluster is"
explain: |
  A replica of a failed master asks for votes within a second. Here none did: the master has no replica, its replicas are down or hold
  data that is too old (cluster-replica-validity-factor), they never finished their first sync, or cluster-replica-no-failover is set.
explains:
  - traffic/cluster-state-down
  - traffic/clusterdown
  - traffic/slots-uncovered
evidence:
  - { source: "{subject:node}, {at}", text: "FAIL: frame {frame}; {replicas:plural(replica)} of it heard after that" }
  - { source: "{replica:node}", text: "a live replica; it asked for no votes" }
falsepositives:
  - "A capture that ends a moment after the failure."
  - "A capture at a point that does not see the replicas: they show as not heard."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice: |
      Restart {subject} only if its files are current: its replicas copy whatever it loads. Otherwise promote a replica first (writes may be lost):
        redis-cli -u redis://{heir} CLUSTER FAILOVER FORCE
tests:
  - name: a master without a replica
    given:
      traffic_event: [{ kind: fail, node: "10.0.0.1:7001", subject: "10.0.0.2:7001", frame: 50, seconds: 3.0, at: "2026-01-01T00:00:00Z" }, { kind: election, node: "10.0.0.9:7001", frame: 9, seconds: 0.1 }, { kind: back, node: "10.0.0.9:7001", frame: 99, seconds: 4.1 }]
      bus_node:
        - { node: "10.0.0.2:7001", id: bb, role: master, slot_count: 5461, slots: "0-5460", last_s: 1.0 }
        - { node: "10.0.0.1:7001", id: aa, role: master, slot_count: 5461, slots: "5461-9000", last_s: 9.0 }
        - { node: "10.0.0.5:7001", id: cc, role: replica, master_id: bb, slot_count: 0, slots: "", last_s: 9.0 }
        - { node: "10.0.0.6:7001", id: dd, role: replica, master_id: aa, slot_count: 0, slots: "", last_s: 9.0 }
        - { node: "10.0.0.7:7001", id: ee, role: replica, master_id: bb, slot_count: 0, slots: "", last_s: 2.0 }
    expect: [{ subject: "10.0.0.2:7001", frame: 50, slot_count: 5461, replicas: 1 }]
  - name: an election, a capture that ends, one that comes back, a replica
    given:
      traffic_event:
        - { kind: fail, node: "10.0.0.1:7001", subject: "10.0.0.2:7001", frame: 50, seconds: 3.0 }
        - { kind: back, node: "10.0.0.2:7001", frame: 70, seconds: 5.0 }
        - { kind: fail, node: "10.0.0.1:7001", subject: "10.0.0.5:7001", frame: 60, seconds: 3.5 }
        - { kind: fail, node: "10.0.0.1:7001", subject: "10.0.0.3:7001", frame: 90, seconds: 7.0 }
      bus_node:
        - { node: "10.0.0.2:7001", id: bb, role: master, slot_count: 5461, slots: "0-5460", last_s: 6.0 }
        - { node: "10.0.0.3:7001", id: ff, role: master, slot_count: 5461, slots: "6000-9000", last_s: 9.0 }
        - { node: "10.0.0.5:7001", id: cc, role: replica, master_id: bb, slot_count: 0, slots: "", last_s: 3.0 }
    expect: []
  - name: an election follows
    given:
      traffic_event:
        - { kind: fail, node: "10.0.0.1:7001", subject: "10.0.0.2:7001", frame: 50, seconds: 3.0 }
        - { kind: election, node: "10.0.0.5:7001", frame: 70, seconds: 3.5 }
      bus_node: [{ node: "10.0.0.2:7001", id: bb, role: master, slot_count: 5461, slots: "0-5460", last_s: 1.0 }, { node: "10.0.0.1:7001", id: aa, role: master, slot_count: 5461, slots: "5461-9000", last_s: 9.0 }]
    expect: []
  - name: its replica is not allowed to fail over
    given:
      traffic_event: [{ kind: fail, subject: "h:1", frame: 5, seconds: 1, at: "2026-12-24T10:00:00Z" }]
      bus_node:
        - { node: "h:1", id: a, role: master, slots: "0-9", slot_count: 10, last_s: 0 }
        - { node: "h:2", id: b, role: replica, master_id: a, no_failover: 1, last_s: 9 }
    expect: [{ replica: "h:2", why: its replicas have cluster-replica-no-failover yes }]
