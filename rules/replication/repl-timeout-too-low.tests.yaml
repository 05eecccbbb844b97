tests:
  - name: the values conflict only between two nodes, or with a file
    given:
      config:
        - { node: "h:1", name: repl-timeout, value: "8", origin: live }
        - { node: "h:1", name: repl-timeout, value: "1", origin: /1.conf }
        - { node: "h:1", name: repl-ping-replica-period, value: "2", origin: live }
        - { node: "h:1", name: repl-ping-replica-period, value: "10", origin: /1.conf }
        - { node: "g:1", name: repl-ping-replica-period, value: "10", origin: live }
    expect: []
