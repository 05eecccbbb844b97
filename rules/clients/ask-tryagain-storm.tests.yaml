tests:
  - name: a slot that stands open
    given:
      error_stat:
        - { node: "h:9001", error: ASK, count: 90000, per_second: 50.0 }
        - { node: "h:9001", error: TRYAGAIN, count: 9, per_second: 0.1 }
      open_slot: [{ node: "h:9001", slot: 5, direction: migrating }]
      rate:
        - { node: "h:9001", name: errorstat_ASK, difference: 80.0, per_second: 40.0, window_ms: 2000 }
        - { node: "h:9001", name: errorstat_TRYAGAIN, difference: 0.0, per_second: 0.0, window_ms: 2000 }
    expect: [{ node: "h:9001", per_second: 40, open_slots: 1 }]
  - name: past errors, few, or other errors
    given:
      error_stat:
        - { node: "h:9001", error: ASK, count: 90000, per_second: 50.0 }
        - { node: "h:9002", error: TRYAGAIN, count: 90, per_second: 1.0 }
        - { node: "h:9003", error: MOVED, count: 90000, per_second: 50.0 }
      rate: [{ node: "h:9001", name: errorstat_ASK, difference: 0.0, per_second: 0.0, window_ms: 2000 }]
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
