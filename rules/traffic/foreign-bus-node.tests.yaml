tests:
  - name: a monitoring agent on the host of a node keeps sending text
    given:
      traffic_unparsed: [{ client: h, server: "g:17001", kind: text, bus: 1, count: 9 }]
      bus_node: [{ node: "h:1", host: h }]
    expect: [{ client: h }]
