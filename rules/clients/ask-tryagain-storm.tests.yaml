tests:
  - name: one node has closed its slot, the other has not
    given:
      error_stat:
        - { node: "h:1", error: ASK, count: 900, per_second: 50 }
        - { node: "h:2", error: ASK, count: 900, per_second: 50 }
      rate: [{ node: "h:1", name: errorstat_ASK, per_second: 0 }, { node: "h:2", name: errorstat_ASK, per_second: 40 }]
      open_slot: [{ node: "h:2", slot: 5 }, { node: "h:3", slot: 5 }]
    expect: [{ node: "h:2", count: 900, open_slots: 1 }]
  - name: a few requests fail, and no keys are moving
    given:
      rate:
        - { node: "h:1", name: errorstat_TRYAGAIN, difference: 2 }
        - { node: "h:2", name: errorstat_TRYAGAIN, difference: 0 }
        - { node: "h:2", name: errorstat_ASK, difference: 2 }
        - { node: "h:3", name: errorstat_TRYAGAIN, difference: 2 }
      open_slot: [{ node: "h:1", slot: 5 }, { node: "h:2", slot: 5 }]
      client:
        - { node: "h:1", command: mget, idle_seconds: 0 }
        - { node: "h:2", command: restore-asking, idle_seconds: 8 }
    expect: [{ case: stalled, node: "h:1", count: 2 }]
  - name: a few requests fail during a reshard
    given:
      rate: [{ node: "h:1", name: errorstat_TRYAGAIN, difference: 2 }]
      open_slot: [{ node: "h:1", slot: 5 }]
      client: [{ node: "h:2", command: restore-asking, idle_seconds: 0 }]
    expect: []
