tests:
  - name: version 1, seen on both sides of the balancer
    given:
      flow: [{ server: "h:1", proxy_version: 1, proxy_host: lb, server_bytes: 90 }, { server: "lb:1" }]
      traffic_error:
        - { node: "h:1", command: PROXY, reason: unknown command, count: 2 }
        - { node: "lb:1", command: PROXY, reason: unknown command, count: 2 }
    expect: [{ node: "h:1", balancer: lb, connections: 2, effect: refused }]
  - name: version 1, seen only at the client
    given:
      traffic_error:
        - { node: "lb:1", command: PROXY, reason: unknown command, count: 1 }
        - { node: "h:2", command: GETEX, reason: unknown command, count: 1 }
        - { node: "h:3", command: PROXY, reason: syntax error, count: 1 }
    expect: [{ node: "lb:1", effect: refused }]
  - name: version 2 is never answered
    given:
      flow: [{ server: "h:1", proxy_version: 2, commands: 1, one_sided: 0, seconds: 1, server_bytes: 0 }]
    expect: [{ node: "h:1", effect: silent }]
  - name: a proxy that expects it, a health check, one direction, a capture that ends, a frozen server
    given:
      flow:
        - { server: "h:1", proxy_version: 2, commands: 1, one_sided: 0, seconds: 1, server_bytes: 7 }
        - { server: "h:2", proxy_version: 2, commands: 0, one_sided: 0, seconds: 1, server_bytes: 0 }
        - { server: "h:3", proxy_version: 2, commands: 1, one_sided: 1, seconds: 1, server_bytes: 0 }
        - { server: "h:4", proxy_version: 2, commands: 1, one_sided: 0, seconds: 0.01, server_bytes: 0 }
        - { server: "h:5", proxy_version: 1, commands: 1, one_sided: 0, seconds: 1, server_bytes: 0 }
    expect: []
