tests:
  - name: a client port above 65535 is not a bus port
    given: { config_port: [{ file: /c/1, host: h, port: 70000, use: client }] }
    expect: []
