tests:
  - name: always
    given:
      config: [{ node: "h:9001", name: appendfsync, value: always, origin: live }]
      persistence: [{ node: "h:9001", aof_enabled: 1 }]
    expect: [{ node: "h:9001" }]
  - name: the AOF is off, or fsync is called once a second
    given:
      config:
        - { node: "h:9001", name: appendfsync, value: always, origin: live }
        - { node: "h:9002", name: appendfsync, value: everysec, origin: live }
      persistence: [{ node: "h:9001", aof_enabled: 0 }, { node: "h:9002", aof_enabled: 1 }]
    expect: []
  - name: it was changed at run time, and only the file still says always
    given:
      config:
        - { node: "h:1", name: appendfsync, value: everysec, origin: live }
        - { node: "h:1", name: appendfsync, value: always, origin: /r.conf }
      persistence: [{ node: "h:1", aof_enabled: 1 }]
    expect: []
