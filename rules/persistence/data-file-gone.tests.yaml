tests:
  - name: one server was never started, and in the other the AOF was switched off at run time
    given:
      data_file: [{ node: "h:1", kind: aof, state: missing }, { node: "h:2", kind: aof, state: missing }]
      node: [{ node: "h:1", state: answered, uptime_seconds: 0 }, { node: "h:2", state: answered, uptime_seconds: 90 }]
      config:
        - { node: "h:1", name: appendonly, value: "yes", origin: live }
        - { node: "h:2", name: appendonly, value: "yes", origin: /r.conf }
        - { node: "h:2", name: appendonly, value: "no", origin: live }
        - { node: "h:2", name: daemonize, value: "yes", origin: live }
    expect: []
