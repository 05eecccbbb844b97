tests:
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
