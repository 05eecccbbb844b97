tests:
  - name: a client port is another node's port + 10000
    given:
      config_port:
        - { node: "h:9001", file: /c/1.conf, host: h, port: 9001, use: client, source: "/c/1.conf:1" }
        - { node: "h:9001", file: /c/1.conf, host: h, port: 19001, use: bus, source: "/c/1.conf:1" }
        - { node: "h:19001", file: /c/2.conf, host: h, port: 19001, use: client, source: "/c/2.conf:1" }
        - { node: "h:19001", file: /c/2.conf, host: h, port: 29001, use: bus, source: "/c/2.conf:1" }
    expect: [{ node: "h:9001", bus_port: 19001, other: "h:19001", use: client }]
  - name: two nodes with one cluster-port
    given:
      config_port:
        - { node: "h:9001", file: /c/1.conf, host: h, port: 9001, use: client, source: a }
        - { node: "h:9001", file: /c/1.conf, host: h, port: 17000, use: bus, source: b }
        - { node: "h:9002", file: /c/2.conf, host: h, port: 9002, use: client, source: c }
        - { node: "h:9002", file: /c/2.conf, host: h, port: 17000, use: bus, source: d }
    expect: [{ node: "h:9001", other: "h:9002", bus_port: 17000 }]
  - name: a cluster-port that is the node's own port
    given:
      config_port:
        - { node: "h:9001", file: /c/1.conf, host: h, port: 9001, use: client, source: a }
        - { node: "h:9001", file: /c/1.conf, host: h, port: 9001, use: bus, source: b }
    expect: [{ node: "h:9001", other: "h:9001" }]
  - name: a port above 55535
    given:
      config_port:
        - { node: "h:60000", file: /c/1.conf, host: h, port: 60000, use: client, source: a }
        - { node: "h:60000", file: /c/1.conf, host: h, port: 70000, use: bus, source: a }
    expect: [{ node: "h:60000", bus_port: 70000, case: too_high }]
  - name: the highest port that works
    given:
      config_port:
        - { node: "h:55535", file: /c/1.conf, host: h, port: 55535, use: client, source: a }
        - { node: "h:55535", file: /c/1.conf, host: h, port: 65535, use: bus, source: a }
    expect: []
  - name: two nodes with one client port are another finding
    given:
      config_port:
        - { node: "h:9001", file: /c/1.conf, host: h, port: 9001, use: client, source: a }
        - { node: "h:9001", file: /c/1.conf, host: h, port: 19001, use: bus, source: a }
        - { node: "h:9001", file: /c/2.conf, host: h, port: 9001, use: client, source: b }
        - { node: "h:9001", file: /c/2.conf, host: h, port: 19001, use: bus, source: b }
    expect: []
  - name: the tutorial's ports, and one more host
    given:
      config_port:
        - { node: "h:9001", file: /c/1.conf, host: h, port: 9001, use: client, source: a }
        - { node: "h:9001", file: /c/1.conf, host: h, port: 19001, use: bus, source: a }
        - { node: "h:9002", file: /c/2.conf, host: h, port: 9002, use: client, source: b }
        - { node: "h:9002", file: /c/2.conf, host: h, port: 19002, use: bus, source: b }
        - { node: "g:19001", file: /c/3.conf, host: g, port: 19001, use: client, source: c }
    expect: []
  - name: two deployments
    given:
      config_port:
        - { node: "h:1", file: /a, host: h, port: 10001, use: bus, source: a, deployment: one }
        - { node: "h:10001", file: /b, host: h, port: 10001, use: client, source: b, deployment: two }
    expect: []
  - name: a client port above 65535 is not a bus port
    given: { config_port: [{ file: /c/1, host: h, port: 70000, use: client }] }
    expect: []
