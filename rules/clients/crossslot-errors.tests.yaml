tests:
  - name: a hundred errors, some of them during the scan
    given:
      counter: [{ node: "h:1", name: errorstat_CROSSSLOT, total: 100, trend: growing }]
      node: [{ node: "h:1", uptime_seconds: 1800000 }]
    expect: [{ node: "h:1", count: 100 }]
  - name: a few errors, past errors, or another error
    given:
      counter:
        - { node: "h:1", name: errorstat_CROSSSLOT, total: 5, trend: growing }
        - { node: "h:2", name: errorstat_CROSSSLOT, total: 900000, trend: past }
        - { node: "h:1", name: errorstat_ERR, total: 100, trend: growing }
      node: [{ node: "h:1", uptime_seconds: 60 }, { node: "h:2", uptime_seconds: 1800000 }]
    expect: []
  - name: MSET of two slots
    given:
      traffic_error:
        - { client: 10.0.0.9, node: "h:1", command: MSET, code: CROSSSLOT, count: 4, first_frame: 5, stream: 0 }
    expect: [{ case: capture, client: 10.0.0.9, node: "h:1", count: 4, commands: MSET }]
  - name: other errors
    given:
      traffic_error:
        - { client: 10.0.0.9, node: "h:1", command: MGET, code: TRYAGAIN, count: 4, first_frame: 5, stream: 0 }
    expect: []
