tests:
  - name: it was changed at run time, and only the file still says always
    given:
      config:
        - { node: "h:1", name: appendfsync, value: everysec, origin: live }
        - { node: "h:1", name: appendfsync, value: always, origin: /r.conf }
      persistence: [{ node: "h:1", aof_enabled: 1 }]
    expect: []
