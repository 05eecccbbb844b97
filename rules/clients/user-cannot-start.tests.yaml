tests:
  - name: redis-py with only read, write and the slot map
    given:
      user_permission:
        - { node: "h:1", user: app, command: "cluster|slots", allowed: 1, library: redis-py }
        - { node: "h:1", user: app, command: command, allowed: 0, library: redis-py }
    expect: [{ user: app, commands: COMMAND, grant: "+command" }]
  - name: a dangerous command is not granted
    given:
      user_permission:
        - { node: "h:1", user: app, command: "config|get", allowed: 0 }
        - { node: "h:1", user: app, command: ping, allowed: 0 }
    expect: [{ user: app, grant: "+ping" }]
  - name: everything is allowed
    given:
      user_permission: [{ node: "h:1", user: app, command: "cluster|slots", allowed: 1 }]
    expect: []
  - name: redis-py does not send COMMAND to a standalone server
    given:
      user_permission: [{ node: "h:1", user: app, command: command, allowed: 0, library: redis-py }]
      node: [{ node: "h:1", cluster_enabled: 0 }]
    expect: []
