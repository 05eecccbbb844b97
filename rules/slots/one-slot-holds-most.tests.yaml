tests:
  - name: all keys have one tag
    given:
      key_census:
        - { node: "h:1", keys: 74299, owned_keys: 74299, owned_slots: 5461, fullest_slot: 7, fullest_keys: 74290 }
      shard: [{ master: "h:1" }, { master: "h:2" }, { master: "h:3" }]
    expect: [{ node: "h:1", slot: 7, percent: 99 }]
  - name: a tag for each master
    given:
      key_census:
        - { node: "h:1", keys: 9000, owned_keys: 9000, owned_slots: 5461, fullest_slot: 0, fullest_keys: 9000 }
        - { node: "h:2", keys: 9000, owned_keys: 9000, owned_slots: 5461, fullest_slot: 5461, fullest_keys: 9000 }
      shard: [{ master: "h:1" }, { master: "h:2" }]
    expect: []
  - name: spread evenly
    given:
      shard: [{ master: "h:1" }, { master: "h:2" }, { master: "h:3" }]
      key_census:
        - { node: "h:1", keys: 74299, owned_keys: 74299, owned_slots: 5461, fullest_slot: 7, fullest_keys: 30 }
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
  - name: another master has a handful of keys in one slot
    given:
      key_census:
        - { node: "h:1", keys: 9000, owned_slots: 8192, fullest_slot: 7, fullest_keys: 9000 }
        - { node: "h:2", keys: 3, owned_slots: 8192, fullest_slot: 9000, fullest_keys: 2 }
      shard: [{ master: "h:1" }, { master: "h:2" }]
    expect: [{ node: "h:1" }]
  - name: a master that was given one big slot on purpose
    given:
      key_census: [{ node: "h:1", keys: 9000, owned_slots: 1, fullest_slot: 7, fullest_keys: 9000 }]
      shard: [{ master: "h:1" }, { master: "h:2" }]
    expect: []
  - name: in a capture, few requests for a tag, and it is another node that is full
    given:
      traffic_slot: [{ node: "h:1", slot: 5, reads: 90, writes: 0, tagged: 90 }]
      traffic_error: [{ node: "h:2", code: OOM }]
    expect: []
