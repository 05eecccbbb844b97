tests:
  - name: a replica is lagging
    given: { info: [{ node: "h:1", section: server, field: shutdown_in_milliseconds, value: "8200" }] }
    expect: [{ node: "h:1", seconds: 9 }]
  - name: no shutdown
    given: { info: [{ node: "h:1", section: server, field: hz, value: "10" }] }
    expect: []
