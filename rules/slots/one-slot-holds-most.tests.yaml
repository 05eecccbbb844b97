tests:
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
