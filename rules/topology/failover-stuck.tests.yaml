tests:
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
