tests:
  - name: only the publishers were changed
    given:
      client: [{ node: "h:1", host: w, command: subscribe }]
      command_stat: [{ node: "h:1", command: spublish, calls: 500 }]
    expect: [{ kind: sharded, node: "h:1" }]
  - name: both are plain
    given:
      client: [{ node: "h:1", host: w, command: subscribe }]
      command_stat: [{ node: "h:1", command: publish, calls: 500 }]
    expect: []
  - name: notifications were switched on with CONFIG SET, and a restart has lost that
    given:
      node: [{ node: "h:1" }]
      probe: [{ kind: key-events, node: "h:1", ok: 0 }]
    expect: [{ case: notifications, node: "h:1" }]
