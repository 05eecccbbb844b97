tests:
  - name: the node with TLS is known from gossip only, and a scanner is not
    given:
      traffic_unparsed:
        - { client: 10.0.0.2, server: "10.0.0.1:17001", kind: tls, bus: 1, count: 3 }
        - { client: 10.0.0.9, server: "10.0.0.1:17001", kind: tls, bus: 1, count: 3 }
      bus_gossip: [{ subject: "10.0.0.2:7001" }]
    expect: [{ client: 10.0.0.2 }]
