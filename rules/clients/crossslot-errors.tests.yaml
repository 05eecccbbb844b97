tests:
  - name: a hundred in half an hour
    given:
      error_stat: [{ node: "h:9001", error: CROSSSLOT, count: 100 }]
      node: [{ node: "h:9001", uptime_seconds: 1800 }]
    expect: [{ node: "h:9001", count: 100 }]
  - name: old, and again just now
    given:
      error_stat: [{ node: "h:9001", error: CROSSSLOT, count: 100 }]
      node: [{ node: "h:9001", uptime_seconds: 1800000 }]
      rate: [{ node: "h:9001", name: errorstat_CROSSSLOT, difference: 1.0, per_second: 30.0, window_ms: 30 }]
    expect: [{ node: "h:9001" }]
  - name: a few, or long ago, or another error
    given:
      error_stat: [{ node: "h:9001", error: CROSSSLOT, count: 5 }, { node: "h:9002", error: CROSSSLOT, count: 100 },
        { node: "h:9001", error: ERR, count: 100 }]
      node: [{ node: "h:9001", uptime_seconds: 60 }, { node: "h:9002", uptime_seconds: 1800000 }]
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
  - name: past errors, while another node and another error are current
    given:
      error_stat: [{ node: "h:1", error: CROSSSLOT, count: 100 }]
      node: [{ node: "h:1", uptime_seconds: 1800000 }]
      rate:
        - { node: "h:2", name: errorstat_CROSSSLOT, difference: 1 }
        - { node: "h:1", name: errorstat_MOVED, difference: 9 }
    expect: []
