tests:
  - name: all keys have one tag
    given:
      shard: [{ master: "h:9001", slot_count: 5461 }, { master: "h:9002", slot_count: 10923 }]
      node: [{ node: "h:9001", keys: 2000 }, { node: "h:9002", keys: 10 }, { node: "h:9004", keys: 2000 }]
    expect: [{ node: "h:9001", keys: 2000, total: 2010, percent: 99, slot_percent: 33 }]
  - name: even
    given:
      shard: [{ master: "h:9001", slot_count: 8192 }, { master: "h:9002", slot_count: 8192 }]
      node: [{ node: "h:9001", keys: 2000 }, { node: "h:9002", keys: 1900 }]
    expect: []
  - name: a handful of keys
    given:
      shard: [{ master: "h:9001", slot_count: 5461 }, { master: "h:9002", slot_count: 10923 }]
      node: [{ node: "h:9001", keys: 90 }, { node: "h:9002", keys: 0 }]
    expect: []
  - name: one owner, of some of the slots
    given:
      shard: [{ master: "h:9001", slot_count: 5461 }]
      node: [{ node: "h:9001", keys: 2000 }]
    expect: []
  - name: the keys of one owner were not counted
    given:
      shard:
        - { master: "h:9001", slot_count: 100 }
        - { master: "h:9002", slot_count: 100 }
        - { master: "h:9003", slot_count: 16184 }
      node: [{ node: "h:9001", keys: 2000 }, { node: "h:9002", keys: 2000 }, { node: "h:9003", keys: null }]
    expect: []
