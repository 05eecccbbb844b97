tests:
  - name: its replica is forbidden to
    given:
      shard: [{ master: "h:9001", slots: "0-9", slot_count: 10, master_alive: 0, live_replicas: 1 }]
      takeover: [{ replica: "h:9004", master: "h:9001", eligible: 0, obstacle: failover-disabled }]
    expect: [{ master: "h:9001", replica: "h:9004", obstacles: "h:9004 failover-disabled" }]
  - name: its replica could not authenticate before the master failed
    given:
      shard:
        - { master: "h:9001", slots: "0-9", slot_count: 10, master_alive: 0, live_replicas: 1 }
        - { master: "h:7" }
        - { master: "h:8" }
      takeover: [{ replica: "h:9004", master: "h:9001", eligible: 0, obstacle: too-old }]
      connection_attempt: [{ origin: "h:9004", target: "h:9001", purpose: replication, layer: login }]
    expect: [{ why: login_refused }]
  - name: the first of two replicas has no data
    given:
      shard:
        - { master: "h:1", slots: "0-9", slot_count: 10, master_alive: 0, live_replicas: 2 }
        - { master: "h:7" }
        - { master: "h:8" }
      takeover:
        - { replica: "h:4", master: "h:1", eligible: 0, obstacle: no-data }
        - { replica: "h:5", master: "h:1", eligible: 0, obstacle: too-old }
      replication: [{ node: "h:4", applied_offset: 1 }, { node: "h:5", applied_offset: 900 }]
    expect: [{ replica: "h:5", why: too_old }]
  - name: after a power loss, the replica is back and the master is not
    given:
      shard:
        - { master: "h:1", slots: "0-9", slot_count: 10, master_alive: 0, live_replicas: 1 }
        - { master: "h:7" }
        - { master: "h:8" }
      takeover: [{ replica: "h:4", master: "h:1", eligible: 0, obstacle: no-data }]
    expect: [{ case: unsynced, why: no_data }]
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
        - { kind: promoted, node: "h9:7001", frame: 12, seconds: 0.2 }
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
    expect: [{ case: election_lost, replica: "h5:7001" }]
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
      shard:
        - { master: "h:1", master_id: aa, master_alive: 0, live_replicas: 1 }
        - { master: "h:7" }
        - { master: "h:8" }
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
      shard:
        - { master: "h:1", master_id: aa, master_alive: 0, live_replicas: 1 }
        - { master: "h:7" }
        - { master: "h:8" }
      takeover: [{ replica: "h:4", master: "h:1", eligible: 0, obstacle: no-election }]
      unknown_member: [{ id: zz }]
    expect: [{ why: unknown }]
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
    expect: [{ case: capture, master: "h:1" }, { case: election_lost }]
  - name: one of two masters is down
    given:
      shard: [{ master: "h:1", master_alive: 0, live_replicas: 1 }, { master: "h:2", master_alive: 1 }]
      takeover: [{ replica: "h:4", master: "h:1", eligible: 0, obstacle: no-majority }]
    expect: [{ master: "h:1", owners: 2, case: few_masters }]
  - name: the replica is out of rcdoctor's reach, and may be about to be elected
    given:
      shard: [{ master: "h:1", master_alive: 0, live_replicas: 1 }]
      takeover: [{ replica: "h:4", master: "h:1", eligible: 0, obstacle: out-of-reach }]
    expect: []
  - name: the masters keep denying their votes to one replica, and denied one vote to another
    given:
      shard:
        - { master: "h:1", master_alive: 0, live_replicas: 1 }
        - { master: "h:2", master_alive: 0, live_replicas: 1 }
        - { master: "h:3", master_alive: 1 }
      takeover:
        - { replica: "h:4", master: "h:1", eligible: 0, obstacle: no-election }
        - { replica: "h:5", master: "h:2", eligible: 0, obstacle: no-election }
      member: [{ id: r, node: "h:4", master: "h:1" }, { id: q, node: "h:5", master: "h:2" }]
      log_event:
        - { node: "h:3", file: /l, kind: vote-denied, subject_id: r, recent_count: 9, age_seconds: 5, text: x }
        - { node: "h:3", file: /l, kind: vote-denied, subject_id: q, recent_count: 1, age_seconds: 5, text: x }
        - { node: "h:6", file: /l, kind: vote-denied, subject_id: q, recent_count: 9, age_seconds: 900, text: x }
        - { node: "h:6", file: /l, kind: vote-granted, subject_id: q, recent_count: 9, age_seconds: 5, text: x }
    expect: [{ master: "h:1", why: votes_denied, log: /l }, { master: "h:2", why: unknown }]
  - name: in a capture, two of three masters are dead
    given:
      traffic_event:
        - { kind: election, node: "h4:7001", epoch: 7, frame: 10, seconds: 3.0 }
        - { kind: election, node: "h4:7001", epoch: 8, frame: 50, seconds: 6.0 }
        - { kind: vote, node: "h1:7001", epoch: 7, frame: 11, seconds: 3.0 }
        - { kind: vote, node: "h1:7001", epoch: 5, frame: 2, seconds: 1.0 }
      bus_node:
        - { node: "h1:7001", slot_count: 5461, last_s: 9.0 }
        - { node: "h4:7001", slot_count: 0, last_s: 8.0 }
        - { node: "h9:7001", slot_count: 0, last_s: 8.0 }
    expect: [{ case: election_lost, replica: "h4:7001", elections: 2, epoch: 8, votes: 1, masters: 1, first_frame: 10 }]
  - name: in a capture, won, and one that came too late to tell
    given:
      traffic_event:
        - { kind: election, node: "h4:7001", epoch: 7, frame: 10, seconds: 3.0 }
        - { kind: promoted, node: "h4:7001", epoch: 7, frame: 12, seconds: 3.1 }
        - { kind: election, node: "h5:7001", epoch: 8, frame: 50, seconds: 7.5 }
      bus_node: [{ node: "h1:7001", slot_count: 5461, last_s: 9.0 }]
    expect: []
  - name: in a capture, it was master before and asks again
    given:
      traffic_event:
        - { kind: promoted, node: "h4:7001", epoch: 5, frame: 2, seconds: 0.1 }
        - { kind: manual_failover, node: "h4:7001", epoch: 7, frame: 10, seconds: 3.0 }
      bus_node: [{ node: "h1:7001", slot_count: 5461, last_s: 9.0 }]
    expect: [{ case: election_lost, replica: "h4:7001", elections: 1 }]
  - name: stated in pasted text or a log (vote-denied)
    given:
      reported_fault:
        - { node: "h:1", kind: vote-denied, text: x }
        - { node: "h:9", kind: other, text: x }
    expect: [{ case: vote_denied, node: "h:1" }]
  - name: the votes go to the replica of another shard
    given:
      bus_node: [{ node: "h:1", slot_count: 9, last_s: 9.0 }]
      traffic_event:
        - { node: "h:4", kind: election, epoch: 7, frame: 10, seconds: 1.0 }
        - { node: "h:5", kind: election, epoch: 8, frame: 20, seconds: 2.0 }
        - { node: "h:1", kind: vote, epoch: 8, frame: 21 }
        - { node: "h:5", kind: promoted, epoch: 8, frame: 22 }
        - { node: "h:4", kind: pfail, epoch: 8, frame: 23 }
    expect: [{ case: election_lost, replica: "h:4", votes: 0 }]
  - name: the host of one of two masters is down, so the master is only marked PFAIL
    given:
      shard:
        - { master: "h:1", master_alive: 1, live_replicas: 1 }
        - { master: "h:2", master_alive: 1, live_replicas: 1 }
      absent_member: [{ node: "h:1", suspected: 1 }, { node: "h:2", suspected: 0 }]
      takeover:
        - { replica: "h:4", master: "h:1", eligible: 0, obstacle: no-majority }
        - { replica: "h:5", master: "h:2", eligible: 0, obstacle: no-majority }
    expect: [{ master: "h:1", case: few_masters }]
