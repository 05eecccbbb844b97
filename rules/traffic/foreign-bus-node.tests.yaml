tests:
  - name: INFO to the bus port
    given:
      traffic_unparsed:
        - { client: h9, server: "h1:17001", node: "h1:7001", kind: text, bus: 1, count: 2, first_frame: 5, stream: 1 }
        - { client: h9, server: "h2:17001", kind: tls, bus: 1, count: 4, first_frame: 5, stream: 1 }
      bus_node: [{ node: "h1:7001", host: h1 }]
    expect: [{ client: h9, server: "h1:7001", kind: text, count: 2 }, { server: "h2:17001" }]
  - name: a client port, and a node that uses TLS
    given:
      traffic_unparsed:
        - { client: h9, server: "h1:7001", kind: text, bus: 0, count: 2, first_frame: 5, stream: 1 }
        - { client: h2, server: "h1:17001", node: "h1:7001", kind: tls, bus: 1, count: 3, first_frame: 5, stream: 1 }
      bus_node: [{ node: "h2:7001", host: h2 }]
    expect: []
  - name: somebody on the host of a node tries TLS twice; a node would go on
    given:
      traffic_unparsed:
        - { client: h2, server: "h1:17001", node: "h1:7001", kind: tls, bus: 1, count: 2, first_frame: 5, stream: 1 }
      bus_node: [{ node: "h2:7001", host: h2 }]
    expect: [{ client: h2, server: "h1:7001" }]
  - name: a monitoring agent on the host of a node keeps sending text
    given:
      traffic_unparsed: [{ client: h, server: "g:17001", kind: text, bus: 1, count: 9 }]
      bus_node: [{ node: "h:1", host: h }]
    expect: [{ client: h }]
