tests:
  - name: it says so in its log
    given:
      log_event:
        - { node: "h:60000", file: /l, kind: port-too-high, count: 1, since_start: 1, text: Redis port number too high.,
            last_at: x }
    expect: [{ node: "h:60000", log: /l }]
  - name: it runs since
    given:
      log_event: [{ node: "h:9001", file: /l, kind: port-too-high, count: 1, since_start: 0, text: x }]
      node: [{ node: "h:9001", state: answered }]
    expect: []
  - name: of three servers that logged it, one is down, one runs, and one failed for another reason since
    given:
      log_event:
        - { node: "h:60000", kind: port-too-high, since_start: 1 }
        - { node: "h:60001", kind: port-too-high, since_start: 1 }
        - { node: "h:60002", kind: port-too-high, since_start: 0 }
      node: [{ node: "h:60000", state: refused }, { node: "h:60001", state: answered, uptime_seconds: 60 }]
      config_port:
        - { node: "h:60000", use: client, port: 60000 }
        - { node: "h:60000", use: bus, port: 70000 }
        - { node: "h:60001", use: bus, port: 7001 }
    expect: [{ node: "h:60000", bus_port: 70000 }]
  - name: the config file has been corrected since
    given:
      log_event: [{ node: "h:60000", kind: port-too-high, since_start: 1 }]
      config_port: [{ node: "h:60000", use: bus, port: 65535 }]
    expect: []
