tests:
  - name: two services publish one port, and two alternatives have one address
    given:
      container:
        - { node: "a:1", deployment: d, workload: a, replicated: 1, conflict: "7001", conflict_kind: port,
            conflict_with: b, conflict_at: "c:4" }
        - { node: "b:1", deployment: d, workload: b, replicated: 1, conflict: "7001", conflict_kind: port,
            conflict_with: a, conflict_at: "c:8" }
        - { node: "c:1", deployment: d, workload: c, replicated: 1 }
        - { node: "e:1", deployment: d, workload: e, replicated: 0, conflict: 10.0.0.2, conflict_kind: address }
    expect: [{ service: b, other: a, place: "c:8" }]
  - name: one listens everywhere
    given:
      config_port:
        - { node: "127.0.0.2:7000", file: /a, host: h, port: 7000, use: client, source: "/a:1" }
        - { node: "127.0.0.3:7000", file: /b, host: h, port: 7000, use: client, source: "/b:1" }
      config:
        - { node: "127.0.0.2:7000", name: bind, value: 127.0.0.2, origin: /a }
        - { node: "127.0.0.3:7000", name: bind, value: 0.0.0.0, origin: /b }
    expect: [{ port: 7000 }]
  - name: both run, on two addresses of one host
    given:
      config_port:
        - { node: "127.0.0.2:7000", file: /a, host: h, port: 7000, use: client, source: "/a:1" }
        - { node: "127.0.0.3:7000", file: /b, host: h, port: 7000, use: client, source: "/b:1" }
      node: [{ node: "127.0.0.2:7000", state: answered }, { node: "127.0.0.3:7000", state: answered }]
    expect: []
  - name: a copied file
    given:
      config_port:
        - { node: "h:9001", file: /c/1.conf, host: h, port: 9001, use: client, source: "/c/1.conf:1" }
        - { node: "h:9001", file: /c/2.conf, host: h, port: 9001, use: client, source: "/c/2.conf:3" }
        - { node: "h:9001", file: /c/1.conf, host: h, port: 19001, use: bus, source: "/c/1.conf:1" }
        - { node: "h:9001", file: /c/2.conf, host: h, port: 19001, use: bus, source: "/c/2.conf:3" }
    expect: [{ port: 9001, file: /c/1.conf, other_file: /c/2.conf, other_place: "/c/2.conf:3" }]
  - name: the TLS port of one is the plain port of another
    given:
      config_port:
        - { node: "h:9001", file: /c/1.conf, host: h, port: 9001, use: tls, source: a }
        - { node: "h:9001", file: /c/2.conf, host: h, port: 9001, use: client, source: b }
    expect: [{ port: 9001 }]
  - name: one port on two hosts
    given:
      config_port:
        - { node: "10.0.0.1:7000", file: /c/1.conf, host: 10.0.0.1, port: 7000, use: client, source: a }
        - { node: "10.0.0.2:7000", file: /c/2.conf, host: 10.0.0.2, port: 7000, use: client, source: b }
    expect: []
  - name: a client port that is a bus port is another finding
    given:
      config_port:
        - { node: "h:9001", file: /c/1.conf, host: h, port: 19001, use: bus, source: a }
        - { node: "h:19001", file: /c/2.conf, host: h, port: 19001, use: client, source: b }
    expect: []
  - name: an include at the end gives all of them its port
    given:
      config_port:
        - { node: "h:9001", file: /c/1.conf, host: h, port: 9001, use: client, source: "/c/common.conf:2",
            overrides: "/c/1.conf:1" }
        - { node: "h:9001", file: /c/2.conf, host: h, port: 9001, use: client, source: "/c/common.conf:2",
            overrides: "/c/2.conf:1" }
        - { node: "h:9001", file: /c/3.conf, host: h, port: 9001, use: client, source: "/c/common.conf:2",
            overrides: "/c/3.conf:1" }
    expect: [{ port: 9001, file: /c/1.conf, shared: "/c/common.conf:2", files: 3, how: overridden }]
  - name: two deployments
    given:
      config_port:
        - { node: "h:1", file: /a, host: h, port: 1, use: client, source: a, deployment: one }
        - { node: "h#2:1", file: /b, host: h, port: 1, use: client, source: b, deployment: two }
    expect: []
  - name: nodes that are only predicted do not run
    given:
      config_port:
        - { node: "h:1", file: /a, host: h, port: 2, use: tls, source: a }
        - { node: "h:2", file: /b, host: h, port: 2, use: client, source: b }
      node: [{ node: "h:1", state: answered, origin: predicted }, { node: "h:2", state: answered, origin: predicted }]
    expect: [{ port: 2 }]
  - name: two nodes have their own addresses in their files, and other values too
    given:
      config_port:
        - { node: "a:7000", file: /a, host: h, port: 7000, use: client }
        - { node: "b:7000", file: /b, host: h, port: 7000, use: client }
        - { node: "c:7001", file: /c, host: h, port: 7001, use: client }
        - { node: "c:7001", file: /c, host: h, port: 7000, use: bus }
      config:
        - { node: "a:7000", name: bind, value: 127.0.0.2, origin: /a }
        - { node: "a:7000", name: bind, value: 0.0.0.0, origin: live }
        - { node: "a:7000", name: save, value: 60 1, origin: /a }
        - { node: "b:7000", name: bind, value: 127.0.0.3, origin: /b }
        - { node: "b:7000", name: bind, value: 0.0.0.0, origin: live }
        - { node: "b:7000", name: save, value: 60 1, origin: /b }
    expect: []
