tests:
  - name: many
    given: { shard: [{ master: "h:9001", ranges: 400, slot_count: 5461 }] }
    expect: [{ node: "h:9001", ranges: 400 }]
  - name: few
    given: { shard: [{ master: "h:9001", ranges: 3, slot_count: 5461 }] }
    expect: []
