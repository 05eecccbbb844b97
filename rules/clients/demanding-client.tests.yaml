tests:
  - name: large replies, and a connection for each request
    given:
      ping_series: [{ node: "h:1", window_ms: 5000, busy_ms: 100, commands: 500, stalls: 0, stalled_ms: 0 }]
      load_share: [{ node: "h:1", resource: output, amount: 200000000 }, { node: "h:1", resource: opened, amount: 900 }]
    expect: [{ case: large_replies, severity: null }, { case: flood, severity: null }]
  - name: many small replies, and a pool that grows far below the limit
    given:
      ping_series: [{ node: "h:1", window_ms: 5000, busy_ms: 900, commands: 900000, stalls: 0, stalled_ms: 0 }]
      client_load: [{ node: "h:1", connected: 90, limit_clients: 10000 }]
      load_share:
        - { node: "h:1", resource: output, amount: 200000000 }
        - { node: "h:1", resource: connections, part: growth, amount: 50 }
    expect: [{ case: much_output, severity: notice }, { case: leak, severity: notice }]
  - name: one client holds most of the permitted connections
    given:
      ping_series: [{ node: "h:1", window_ms: 5000, busy_ms: 100, commands: 500, stalls: 0, stalled_ms: 0 }]
      client_load: [{ node: "h:1", connected: 990, limit_clients: 1000 }]
      load_share: [{ node: "h:1", resource: connections, part: clients, amount: 980, percent: 99 }]
    expect: [{ case: held, severity: null }]
  - name: one master gets most commands
    given:
      ping_series: [{ node: "h:1", window_ms: 5000, commands: 9000 }, { node: "h:2", window_ms: 5000, commands: 50 }]
      shard: [{ master: "h:1" }, { master: "h:2" }]
      load_share: [{ node: "h:1", resource: commands, command: GET, amount: 9000 }]
    expect: [{ case: uneven }]
  - name: a single server has no other master to compare with
    given:
      ping_series: [{ node: "h:1", window_ms: 5000, busy_ms: 900, commands: 9000, stalls: 0, stalled_ms: 0 }]
      load_share: [{ node: "h:1", resource: commands, amount: 9000 }, { node: "h:1", resource: opened, amount: 20 }]
    expect: []
