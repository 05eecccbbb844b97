tests:
  - name: the port behind the @
    given:
      traffic_unparsed:
        - { client: h9, server: "h1:17001", node: "h1:7001", kind: resp, bus: 1, count: 3, first_frame: 4 }
    expect: [{ client: h9, node: "h1:7001", port: "h1:17001", count: 3 }]
  - name: once, another protocol, a client port
    given:
      traffic_unparsed:
        - { client: h9, server: "h1:17001", node: "h1:7001", kind: resp, bus: 1, count: 2 }
        - { client: h9, server: "h2:17001", node: "h2:7001", kind: http, bus: 1, count: 9 }
        - { client: h9, server: "h3:7001", kind: resp, bus: 0, count: 9 }
    expect: []
