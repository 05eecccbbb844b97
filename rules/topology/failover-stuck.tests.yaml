tests:
  - name: its replica is forbidden to
    given:
      shard: [{ master: "h:9001", slots: "0-9", slot_count: 10, master_alive: 0, live_replicas: 1 }]
      takeover: [{ replica: "h:9004", master: "h:9001", eligible: 0, obstacle: failover-disabled }]
    expect: [{ master: "h:9001", replica: "h:9004", obstacles: "h:9004 failover-disabled" }]
  - name: its replica could not authenticate before the master failed
    given:
      shard: [{ master: "h:9001", slots: "0-9", slot_count: 10, master_alive: 0, live_replicas: 1 }]
      takeover: [{ replica: "h:9004", master: "h:9001", eligible: 0, obstacle: too-old }]
      connection_attempt: [{ origin: "h:9004", target: "h:9001", purpose: replication, layer: login }]
    expect: [{ why: login_refused }]
  - name: the first of two replicas has no data
    given:
      shard: [{ master: "h:1", slots: "0-9", slot_count: 10, master_alive: 0, live_replicas: 2 }]
      takeover:
        - { replica: "h:4", master: "h:1", eligible: 0, obstacle: no-data }
        - { replica: "h:5", master: "h:1", eligible: 0, obstacle: too-old }
      replication: [{ node: "h:4", applied_offset: 1 }, { node: "h:5", applied_offset: 900 }]
    expect: [{ replica: "h:5", why: too_old }]
  - name: a replica is about to be elected
    given:
      shard: [{ master: "h:9001", slot_count: 10, master_alive: 0, live_replicas: 1 }]
      takeover: [{ replica: "h:9004", master: "h:9001", eligible: 1 }]
    expect: []
  - name: the master is alive
    given:
      shard: [{ master: "h:9001", slot_count: 10, master_alive: 1, live_replicas: 1 }]
      takeover: [{ replica: "h:9004", master: "h:9001", eligible: 0, obstacle: failover-disabled }]
    expect: []
  - name: in a capture, a live replica asks for no votes
    given:
      traffic_event:
        - { kind: fail, node: "h1:7001", subject: "h2:7001", frame: 50, seconds: 3.0, at: "2026-01-01T00:00:00Z" }
        - { kind: election, node: "h9:7001", frame: 9, seconds: 0.1 }
        - { kind: back, node: "h9:7001", frame: 99, seconds: 4.1 }
      bus_node:
        - { node: "h2:7001", id: bb, slot_count: 5461, slots: "0-5460", last_s: 1.0 }
        - { node: "h1:7001", id: aa, slot_count: 5461, slots: "5461-9000", last_s: 9.0 }
        - { node: "h5:7001", id: cc, master_id: bb, slot_count: 0, slots: "", last_s: 9.0 }
        - { node: "h6:7001", id: dd, master_id: aa, slot_count: 0, slots: "", last_s: 9.0 }
        - { node: "h7:7001", id: ee, master_id: bb, slot_count: 0, slots: "", last_s: 2.0 }
    expect: [{ case: capture, master: "h2:7001", frame: 50, slot_count: 5461, replicas: 1 }]
  - name: in a capture, an election, a capture that ends, one that comes back, a replica
    given:
      traffic_event:
        - { kind: fail, node: "h1:7001", subject: "h2:7001", frame: 50, seconds: 3.0 }
        - { kind: back, node: "h2:7001", frame: 70, seconds: 5.0 }
        - { kind: fail, node: "h1:7001", subject: "h5:7001", frame: 60, seconds: 3.5 }
        - { kind: fail, node: "h1:7001", subject: "h3:7001", frame: 90, seconds: 7.0 }
      bus_node:
        - { node: "h2:7001", id: bb, slot_count: 5461, slots: "0-5460", last_s: 6.0 }
        - { node: "h3:7001", id: ff, slot_count: 5461, slots: "6000-9000", last_s: 9.0 }
        - { node: "h5:7001", id: cc, master_id: bb, slot_count: 0, slots: "", last_s: 3.0 }
    expect: []
  - name: in a capture, an election follows
    given:
      traffic_event:
        - { kind: fail, node: "h1:7001", subject: "h2:7001", frame: 50, seconds: 3.0 }
        - { kind: election, node: "h5:7001", frame: 70, seconds: 3.5 }
      bus_node:
        - { node: "h2:7001", id: bb, slot_count: 5461, slots: "0-5460", last_s: 1.0 }
        - { node: "h1:7001", id: aa, slot_count: 5461, slots: "5461-9000", last_s: 9.0 }
    expect: []
  - name: in a capture, its replica is not allowed to fail over
    given:
      traffic_event: [{ kind: fail, subject: "h:1", frame: 5, seconds: 1, at: "2026-12-24T10:00:00Z" }]
      bus_node:
        - { node: "h:1", id: a, slots: "0-9", slot_count: 10, last_s: 0 }
        - { node: "h:2", id: b, master_id: a, no_failover: 1, last_s: 9 }
    expect: [{ case: capture, replica: "h:2", why: all_disabled }]
  - name: stated in pasted text or a log (too-stale)
    given:
      reported_fault:
        - { node: "h:1", kind: too-stale, text: x }
        - { node: "h:2", kind: votes-missing, text: x }
        - { node: "h:3", kind: election-expired, text: x }
        - { node: "h:9", kind: other, text: x }
    expect:
      - { case: reported, node: "h:1" }
      - { case: reported, node: "h:2" }
      - { case: reported, node: "h:3" }
  - name: its link was cut, while other logins fail and another shard is healthy
    given:
      shard: [{ master: "h:1", master_id: aa, master_alive: 0, live_replicas: 1 }]
      takeover:
        - { replica: "h:4", master: "h:1", eligible: 0, obstacle: too-old }
        - { replica: "h:3", master: "h:2", eligible: 1 }
      connection_attempt:
        - { origin: "h:4", target: "h:1", purpose: replication, layer: packets }
        - { origin: "h:5", target: "h:1", purpose: replication, layer: login }
        - { origin: "h:4", target: "h:2", purpose: replication, layer: login }
        - { origin: "h:4", target: "h:1", purpose: migrate, layer: login }
    expect: [{ replica: "h:4", why: too_old }]
  - name: no election starts, and it is another node that was forgotten
    given:
      shard: [{ master: "h:1", master_id: aa, master_alive: 0, live_replicas: 1 }]
      takeover: [{ replica: "h:4", master: "h:1", eligible: 0, obstacle: no-election }]
      unknown_member: [{ id: zz }]
    expect: [{ why: no_election }]
  - name: the first election comes minutes after the failure
    given:
      traffic_event:
        - { kind: fail, subject: "h:1", frame: 5, seconds: 1 }
        - { kind: fail, subject: "h:3", frame: 6, seconds: 1 }
        - { node: "h:2", kind: election, frame: 900, seconds: 200 }
      bus_node:
        - { node: "h:1", role: master, id: aa, slot_count: 9, last_s: 0 }
        - { node: "h:3", role: master, id: cc, slot_count: 0, last_s: 0 }
        - { node: "h:2", role: replica, id: bb, master_id: aa, last_s: 210 }
    expect: [{ case: capture, master: "h:1" }]
