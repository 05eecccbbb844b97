tests:
  - name: one kind of key fills a node that is nearly full
    given:
      ping_series: [{ node: "h:1", window_ms: 5000, busy_ms: 100, commands: 500, stalls: 0, stalled_ms: 0 }]
      memory: [{ node: "h:1", used_bytes: 90000000, limit_bytes: 100000000 }]
      load_share: [{ node: "h:1", resource: memory, part: keys, amount: 60000000, percent: 66 }]
    expect: [{ case: keys, severity: null }]
  - name: the same keys on a node with room to spare
    given:
      ping_series: [{ node: "h:1", window_ms: 5000, busy_ms: 100, commands: 500, stalls: 0, stalled_ms: 0 }]
      memory: [{ node: "h:1", used_bytes: 70000000, limit_bytes: 100000000 }]
      load_share: [{ node: "h:1", resource: memory, part: keys, amount: 60000000, percent: 85 }]
    expect: []
  - name: the buffer of a subscriber is large and still grows
    given:
      ping_series: [{ node: "h:1", window_ms: 5000, busy_ms: 100, commands: 500, stalls: 0, stalled_ms: 0 }]
      client: [{ node: "h:1", host: app, subscriptions: 1, output_bytes: 9000000 }]
      load_share: [{ node: "h:1", resource: memory, part: buffers, amount: 20000000, percent: 80, client_host: app }]
    expect: [{ case: buffers }, { case: subscriber }]
  - name: the sample misses most of a memory that grows
    given:
      ping_series: [{ node: "h:1", window_ms: 5000, busy_ms: 100, commands: 500, stalls: 0, stalled_ms: 0 }]
      memory: [{ node: "h:1", used_bytes: 90000000, limit_bytes: 100000000 }]
      growth: [{ node: "h:1", resource: memory, amount: 90000000, per_minute: 20000000 }]
      load_share: [{ node: "h:1", resource: memory, part: rest, amount: 80000000, percent: 88 }]
    expect: [{ case: rest, severity: notice }, { case: growth }]
