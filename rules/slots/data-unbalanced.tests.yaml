tests:
  - name: all keys have one tag
    given:
      shard: [{ master: "h:9001", slot_count: 5461 }, { master: "h:9002", slot_count: 10923 }]
      node: [{ node: "h:9001", keys: 2000 }, { node: "h:9002", keys: 10 }, { node: "h:9004", keys: 2000 }]
    expect: [{ node: "h:9001", keys: 2000, total: 2010, percent: 99, slot_percent: 33, case: null }]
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
  - name: one large hash tag, and a small one on another master
    given:
      shard: &thirds
        - { master: "h:1", slot_count: 5461 }
        - { master: "h:2", slot_count: 5462 }
        - { master: "h:3", slot_count: 5461 }
      node: [{ node: "h:1", keys: 60000 }, { node: "h:2", keys: 2000 }, { node: "h:3", keys: 0 }]
      key_census:
        - { node: "h:1", fullest_slot: 7, fullest_keys: 59000 }
        - { node: "h:2", fullest_slot: 9000, fullest_keys: 2000 }
    expect: [{ case: hash_tag, node: "h:1", slot: 7, percent: 96 }]
  - name: a hash tag for each master, as redis-benchmark uses
    given:
      shard: *thirds
      node: [{ node: "h:1", keys: 9100 }, { node: "h:2", keys: 9000 }, { node: "h:3", keys: 8900 }]
      key_census: [{ node: "h:1", fullest_slot: 0, fullest_keys: 9100 }]
    expect: []
  - name: in a capture, a tag for everything
    given: { traffic_slot: [{ node: "h1:7001", slot: 5, reads: 900, writes: 100, tagged: 1000 }] }
    expect: [{ case: capture, slot: 5, node: "h1:7001", requests: 1000, percent: 100 }]
  - name: in a capture, a quarter, at a master and its replica
    given:
      traffic_slot:
        - { node: "h1:7001", slot: 5, reads: 100, writes: 50, tagged: 140 }
        - { node: "h2:7001", slot: 5, reads: 120, writes: 0, tagged: 110 }
        - { node: "h3:7001", slot: 6, reads: 730, writes: 0, tagged: 0 }
    expect: [{ slot: 5, requests: 250, percent: 25 }]
  - name: in a capture, less than a quarter
    given:
      traffic_slot:
        - { node: "h1:7001", slot: 5, reads: 249, writes: 0, tagged: 249 }
        - { node: "h3:7001", slot: 6, reads: 751, writes: 0, tagged: 0 }
    expect: []
  - name: in a capture, a hot key without a tag beside a tag
    given: { traffic_slot: [{ node: "h1:7001", slot: 5, reads: 1000, writes: 0, tagged: 899 }] }
    expect: []
  - name: in a capture, few requests
    given: { traffic_slot: [{ node: "h1:7001", slot: 5, reads: 900, writes: 99, tagged: 999 }] }
    expect: []
  - name: in a capture, few requests for a tag, and it is another node that is full
    given:
      traffic_slot: [{ node: "h:1", slot: 5, reads: 90, writes: 0, tagged: 90 }]
      traffic_error: [{ node: "h:2", code: OOM }]
    expect: []
