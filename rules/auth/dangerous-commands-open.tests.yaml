tests:
  - name: DEBUG is open to all
    given: { config: [{ node: "h:1", name: enable-debug-command, value: "yes", origin: live }] }
    expect: [{ node: "h:1", what: enable-debug-command }]
  - name: local debugging only, and the default
    given:
      config:
        - { node: "h:1", name: enable-debug-command, value: local, origin: live }
        - { node: "h:2", name: enable-debug-command, value: "yes", origin: /c/redis.conf }
        - { node: "h:2", name: appendonly, value: "yes", origin: live }
    expect: []
