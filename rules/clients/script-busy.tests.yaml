tests:
  - name: an endless EVAL
    given:
      node:
        - { node: "h:9001", state: busy,
            detail: BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE. }
      member: [{ node: "h:9001", role: master, slots: "0-5460", slot_count: 5461 }]
    expect: [{ node: "h:9001", slot_count: 5461, kill_command: SCRIPT KILL }]
  - name: a function, of a node that no other one names
    given:
      node:
        - { node: "h:9001", state: busy,
            detail: BUSY Redis is busy running a script. You can only call FUNCTION KILL or SHUTDOWN NOSAVE. }
    expect: [{ node: "h:9001", kill_command: FUNCTION KILL, busy_with: function }]
  - name: frozen, dead, loading and answering nodes
    given:
      node: [{ node: "h:9001", state: unresponsive }, { node: "h:9002", state: refused },
        { node: "h:9003", state: loading }, { node: "h:9004", state: answered }]
    expect: []
  - name: an endless loop
    given:
      traffic_error: [{ client: 10.0.0.9, node: "h:1", command: GET, code: BUSY, count: 3, first_frame: 5 }]
      traffic_command:
        - { client: 10.0.0.8, node: "h:1", command: EVAL, calls: 1, replies: 0 }
        - { client: 10.0.0.7, node: "h:2", command: EVAL, calls: 1, replies: 0 }
    expect: [{ case: capture, node: "h:1", count: 3, clients: 1, culprit: 10.0.0.8 }]
  - name: it came back late, another script was quick
    given:
      traffic_error: [{ client: 10.0.0.9, node: "h:1", command: GET, code: BUSY, count: 3, first_frame: 5 }]
      traffic_command:
        - { client: 10.0.0.8, node: "h:1", command: FCALL, calls: 1, replies: 1, max_us: 9000000.0 }
        - { client: 10.0.0.7, node: "h:1", command: EVAL, calls: 1, replies: 1, max_us: 90.0 }
        - { client: 10.0.0.6, node: "h:1", command: GET, calls: 1, replies: 0 }
    expect: [{ culprit: 10.0.0.8 }]
  - name: it was tried twice
    given:
      counter: [{ node: "h:1", name: errorstat_UNKILLABLE, total: 2, trend: recent }]
      node: [{ node: "h:1", state: answered, uptime_seconds: 600 }]
    expect: [{ case: unkillable, node: "h:1", count: 2 }]
  - name: other errors, and attempts long ago
    given:
      counter:
        - { node: "h:1", name: errorstat_NOTBUSY, total: 2, trend: growing }
        - { node: "h:1", name: errorstat_UNKILLABLE, total: 2, trend: past }
      node: [{ node: "h:1", state: answered, uptime_seconds: 600000 }]
    expect: []
  - name: loading
    given: { traffic_error: [{ client: 10.0.0.9, node: "h:1", command: GET, code: LOADING, count: 3, first_frame: 5 }] }
    expect: []
  - name: the busy master has no replica, another master has
    given:
      node: [{ node: "h:1", state: busy }]
      member: [{ node: "h:1", slot_count: 100 }, { node: "h:2", slot_count: 200 }]
      shard: [{ master: "h:1", live_replicas: 0 }, { master: "h:2", live_replicas: 1 }]
    expect: [{ slot_count: 100, last_resort: shutdown }]
  - name: in a log
    given: { reported_fault: [{ node: a, kind: slow-script }, { node: b, kind: exits }] }
    expect: [{ node: a }]
  - name: a master with a replica, in a cluster
    given:
      node: [{ node: "h:1", state: busy }, { node: "h:2", state: answered, cluster_enabled: 1 }]
      shard: [{ master: "h:1", live_replicas: 1 }]
    expect: [{ node: "h:1", last_resort: failover }]
  - name: a master with a replica, outside a cluster
    given:
      node: [{ node: "h:1", state: busy }, { node: "h:2", state: answered, cluster_enabled: 0 }]
      shard: [{ master: "h:1", live_replicas: 1 }]
    expect: [{ node: "h:1", last_resort: promote }]
