tests:
  - name: one works
    given:
      shard: [{ master: "h:1", slot_count: 8192 }, { master: "h:2", slot_count: 8192 }]
      rate:
        - { node: "h:1", name: total_commands_processed, per_second: 40000 }
        - { node: "h:2", name: total_commands_processed, per_second: 100 }
    expect: [{ node: "h:1", percent: 99 }]
  - name: one of three masters has most of a moderate load
    given:
      shard:
        [{ master: "h:1", slot_count: 5461 }, { master: "h:2", slot_count: 5461 }, { master: "h:3", slot_count: 5462 }]
      rate:
        - { node: "h:1", name: total_commands_processed, per_second: 1400 }
        - { node: "h:2", name: total_commands_processed, per_second: 300 }
        - { node: "h:3", name: total_commands_processed, per_second: 300 }
    expect: [{ node: "h:1", percent: 70 }]
  - name: one of three masters has all of a small load
    given:
      shard:
        [{ master: "h:1", slot_count: 5461 }, { master: "h:2", slot_count: 5461 }, { master: "h:3", slot_count: 5462 }]
      rate: [{ node: "h:1", name: total_commands_processed, per_second: 900 }]
    expect: []
  - name: one of two masters has three quarters
    given:
      shard: [{ master: "h:1", slot_count: 8192 }, { master: "h:2", slot_count: 8192 }]
      rate:
        - { node: "h:1", name: total_commands_processed, per_second: 30000 }
        - { node: "h:2", name: total_commands_processed, per_second: 10000 }
    expect: []
  - name: both work
    given:
      shard: [{ master: "h:1", slot_count: 8192 }, { master: "h:2", slot_count: 8192 }]
      rate:
        - { node: "h:1", name: total_commands_processed, per_second: 40000 }
        - { node: "h:2", name: total_commands_processed, per_second: 30000 }
    expect: []
  - name: two thirds
    given:
      traffic_slot: [{ node: "h:1", slot: 5, reads: 500, writes: 500 }, { node: "h:2", slot: 6, reads: 250, writes: 0 },
        { node: "h:3", slot: 7, reads: 0, writes: 250 }]
    expect: [{ case: capture, node: "h:1", requests: 1000, percent: 66, nodes: 3 }]
  - name: two thirds of next to nothing
    given:
      traffic_slot: [{ node: "h:1", slot: 5, reads: 500, writes: 500 }, { node: "h:2", slot: 6, reads: 250, writes: 0 },
        { node: "h:3", slot: 7, reads: 0, writes: 250 }]
      traffic_command: [{ client: 10.0.0.9, node: "h:1", command: GET, calls: 1000, last_s: 10.0 }]
    expect: []
  - name: few requests
    given:
      traffic_slot: [{ node: "h:1", slot: 5, reads: 900, writes: 0 }, { node: "h:2", slot: 6, reads: 50, writes: 0 },
        { node: "h:3", slot: 7, reads: 0, writes: 49 }]
    expect: []
  - name: two nodes only
    given:
      traffic_slot: [{ node: "h:1", slot: 5, reads: 9000, writes: 0 }, { node: "h:2", slot: 6, reads: 50, writes: 0 }]
    expect: []
  - name: a second one that is nearly as busy, beside replicas
    given:
      traffic_slot: [{ node: "h:1", slot: 5, reads: 500, writes: 0 }, { node: "h:2", slot: 6, reads: 334, writes: 0 },
        { node: "h:3", slot: 7, reads: 0, writes: 100 }, { node: "h:4", slot: 7, reads: 40, writes: 0 },
        { node: "h:5", slot: 7, reads: 40, writes: 0 }]
    expect: []
  - name: a second one with two thirds of it
    given:
      traffic_slot: [{ node: "h:1", slot: 5, reads: 501, writes: 0 }, { node: "h:2", slot: 6, reads: 200, writes: 134 },
        { node: "h:3", slot: 7, reads: 0, writes: 100 }, { node: "h:4", slot: 7, reads: 40, writes: 0 },
        { node: "h:5", slot: 7, reads: 40, writes: 0 }]
    expect: [{ node: "h:1", requests: 501 }]
  - name: the busy master has nearly all slots
    given:
      shard: [{ master: "h:1", slot_count: 16000 }, { master: "h:2", slot_count: 384 }]
      rate: [{ node: "h:1", name: total_commands_processed, per_second: 40000 }]
    expect: []
  - name: one of three nodes gets half of the requests
    given:
      traffic_slot: [{ node: "h:1", reads: 5000, writes: 0 }, { node: "h:2", reads: 2500, writes: 0 },
        { node: "h:3", reads: 2500, writes: 0 }]
    expect: []
