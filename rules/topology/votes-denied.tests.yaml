tests:
  - name: an old epoch
    given:
      shard: [{ master: "h:1", slots: "0-5", slot_count: 6, master_alive: 0 }]
      member: [{ id: r, node: "h:4", master: "h:1" }]
      log_event:
        - { node: "h:2", file: /l, kind: vote-denied, subject_id: r, recent_count: 9, age_seconds: 5,
            text: "Failover auth denied" }
        - { node: "h:3", file: /l, kind: vote-denied, subject_id: r, recent_count: 9, age_seconds: 5,
            text: "Failover auth denied" }
    expect: [{ master: "h:1", replica: "h:4", voters: 2 }]
  - name: the master lives, or it was one vote, or long ago
    given:
      shard: [{ master: "h:1", master_alive: 1 }, { master: "h:2", master_alive: 0 }]
      member: [{ id: r, node: "h:4", master: "h:1" }, { id: q, node: "h:5", master: "h:2" }]
      log_event:
        - { node: "h:3", file: /l, kind: vote-denied, subject_id: r, recent_count: 9, age_seconds: 5, text: x }
        - { node: "h:6", file: /l, kind: vote-denied, subject_id: q, recent_count: 1, age_seconds: 5, text: x }
        - { node: "h:7", file: /l, kind: vote-denied, subject_id: q, recent_count: 9, age_seconds: 900, text: x }
    expect: []
  - name: they voted for it
    given:
      shard: [{ master: "h:1", master_alive: 0 }]
      member: [{ id: r, node: "h:4", master: "h:1" }]
      log_event:
        - { node: "h:3", file: /l, kind: vote-granted, subject_id: r, recent_count: 9, age_seconds: 5, text: x }
    expect: []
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
    expect: [{ case: capture, replica: "h4:7001", elections: 2, epoch: 8, votes: 1, masters: 1, first_frame: 10 }]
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
    expect: [{ case: capture, replica: "h4:7001", elections: 1 }]
  - name: stated in pasted text or a log (vote-denied)
    given:
      reported_fault:
        - { node: "h:1", kind: vote-denied, text: x }
        - { node: "h:9", kind: other, text: x }
    expect: [{ case: reported, node: "h:1" }]
  - name: the votes go to the replica of another shard
    given:
      bus_node: [{ node: "h:1", slot_count: 9, last_s: 9.0 }]
      traffic_event:
        - { node: "h:4", kind: election, epoch: 7, frame: 10, seconds: 1.0 }
        - { node: "h:5", kind: election, epoch: 8, frame: 20, seconds: 2.0 }
        - { node: "h:1", kind: vote, epoch: 8, frame: 21 }
        - { node: "h:5", kind: promoted, epoch: 8, frame: 22 }
        - { node: "h:4", kind: pfail, epoch: 8, frame: 23 }
    expect: [{ case: capture, replica: "h:4", votes: 0 }]
