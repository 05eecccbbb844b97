tests:
  - name: the old master was ahead
    given:
      traffic_action: [{ node: "h:4", client: c, command: CLUSTER FAILOVER, name: takeover, frame: 5 }]
      resync: [{ master: "h:4", frame: 9, asked_offset: 6000, offset: 1000 }]
    expect: [{ lost_bytes: 5000 }]
  - name: both were level
    given:
      traffic_action: [{ node: "h:4", client: c, command: CLUSTER FAILOVER, name: takeover, frame: 5 }]
      resync: [{ master: "h:4", frame: 9, asked_offset: 1001, offset: 1000 }]
    expect: []
  - name: the master pauses its clients for five seconds
    given:
      traffic_action: [{ node: "h:4", command: CLUSTER FAILOVER, frame: 50, seconds: 5.0 }]
      bus_node:
        - { node: "h:1", id: aa }
        - { node: "h:2", id: bb }
        - { node: "h:4", id: dd, master_id: aa }
        - { node: "h:5", id: ee, master_id: bb }
      slow_request: [{ node: "h:1", began_s: 5.1, ms: 5000.0 }]
    expect: [{ how: timed_out }]
  - name: a plain failover, with a short pause; long waits are earlier or in another shard
    given:
      traffic_action: [{ node: "h:4", command: CLUSTER FAILOVER, frame: 50, seconds: 5.0 }]
      bus_node:
        - { node: "h:1", id: aa }
        - { node: "h:2", id: bb }
        - { node: "h:4", id: dd, master_id: aa }
        - { node: "h:5", id: ee, master_id: bb }
      slow_request:
        - { node: "h:1", began_s: 5.1, ms: 600.0 }
        - { node: "h:1", began_s: 0.1, ms: 4500.0 }
        - { node: "h:2", began_s: 5.1, ms: 5000.0 }
      resync: [{ master: "h:4", frame: 60, asked_offset: 6000, offset: 1000 }]
      traffic_event: [{ node: "h:4", kind: promoted }, { node: "h:5", kind: promoted }, { node: "h:6", kind: promoted }]
    expect: []
  - name: FORCE replaces a frozen master, which had nothing newer
    given:
      traffic_action: [{ node: "h:4", command: CLUSTER FAILOVER, frame: 50, seconds: 5.0, name: force }]
      bus_node:
        - { node: "h:1", id: aa }
        - { node: "h:2", id: bb }
        - { node: "h:4", id: dd, master_id: aa }
        - { node: "h:5", id: ee, master_id: bb }
      slow_request: [{ node: "h:1", began_s: 5.1, ms: 5000.0 }]
      resync:
        - { asked_offset: 6000, offset: 1000, master: "h:4", frame: 9 }
        - { asked_offset: 6000, offset: 1000, master: "h:5", frame: 60 }
    expect: []
  - name: a request waits for another reason, and the failover succeeds
    given:
      traffic_action: [{ node: "h:4", command: CLUSTER FAILOVER, frame: 50, seconds: 5.0 }]
      bus_node: [{ node: "h:1", id: aa }, { node: "h:4", id: dd, master_id: aa }]
      slow_request: [{ node: "h:1", began_s: 5.1, ms: 4500.0 }]
      traffic_event: [{ node: "h:4", kind: promoted, seconds: 9.7 }]
    expect: []
