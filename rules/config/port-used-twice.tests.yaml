tests:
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
