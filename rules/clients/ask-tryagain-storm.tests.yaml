tests:
  - name: a slot that stands open
    given:
      counter:
        - { node: "h:1", name: errorstat_ASK, total: 90000, trend: growing, per_second: 40 }
        - { node: "h:1", name: errorstat_TRYAGAIN, total: 9, trend: past, per_second: 0 }
      open_slot: [{ node: "h:1", slot: 5, direction: migrating }, { node: "h:3", slot: 5 }]
    expect: [{ node: "h:1", per_second: 40, open_slots: 1 }]
  - name: an average from pasted text, few errors, or other errors
    given:
      counter:
        - { node: "h:1", name: errorstat_ASK, total: 90000, trend: unmeasured, per_second: 50 }
        - { node: "h:2", name: errorstat_TRYAGAIN, total: 90, trend: growing, per_second: 1 }
        - { node: "h:3", name: errorstat_MOVED, total: 90000, trend: growing, per_second: 50 }
    expect: []
  - name: seven seconds
    given:
      traffic_error:
        - { client: 10.0.0.9, node: "h:1", command: MGET, code: TRYAGAIN, count: 14, seconds: 6.5, first_frame: 5 }
    expect: [{ case: capture, node: "h:1", count: 14, clients: 1, seconds: 6, commands: MGET }]
  - name: a short spell, another error
    given:
      traffic_error:
        - { client: 10.0.0.9, node: "h:1", command: MGET, code: TRYAGAIN, count: 14, seconds: 4.5, first_frame: 5 }
        - { client: 10.0.0.9, node: "h:1", command: MGET, code: CROSSSLOT, count: 14, seconds: 6.5, first_frame: 5 }
    expect: []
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
