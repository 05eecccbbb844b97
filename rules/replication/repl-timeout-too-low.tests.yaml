tests:
  - name: shorter than the period
    given:
      config:
        - { node: "h:9001", name: repl-timeout, value: "5", origin: live }
        - { node: "h:9001", name: repl-ping-replica-period, value: "10", origin: live }
    expect: [{ node: "h:9001", timeout_seconds: 5, ping_seconds: 10 }]
  - name: the defaults
    given:
      config:
        - { node: "h:9001", name: repl-timeout, value: "60", origin: live }
        - { node: "h:9001", name: repl-ping-replica-period, value: "10", origin: live }
    expect: []
  - name: the values conflict only between two nodes, or with a file
    given:
      config:
        - { node: "h:1", name: repl-timeout, value: "8", origin: live }
        - { node: "h:1", name: repl-timeout, value: "1", origin: /1.conf }
        - { node: "h:1", name: repl-ping-replica-period, value: "2", origin: live }
        - { node: "h:1", name: repl-ping-replica-period, value: "10", origin: /1.conf }
        - { node: "g:1", name: repl-ping-replica-period, value: "10", origin: live }
    expect: []
  - name: the default timeout is too low for the master's ping period, so the repair goes above the default
    given:
      member: [{ node: "h:2", master: "h:1" }]
      config:
        - { node: "h:1", name: repl-ping-replica-period, value: "60", origin: live }
        - { node: "h:2", name: repl-ping-replica-period, value: "10", origin: live }
        - { node: "h:2", name: repl-timeout, value: "60", origin: live }
    expect: [{ node: "h:2", master: "h:1", wanted_seconds: 360 }]
