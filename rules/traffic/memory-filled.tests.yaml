tests:
  - name: the largest writer wrote little to a node that was nearly full; a script on another node returns its own OOM
    given:
      traffic_command:
        - { client: a, node: "h:1", writes: 1, request_bytes: 9000, first_frame: 1 }
        - { client: a, node: "h:1", writes: 0, request_bytes: 9000000, first_frame: 1 }
        - { client: b, node: "h:1", writes: 1, request_bytes: 90, first_frame: 1 }
        - { client: a, node: "h:2", writes: 1, request_bytes: 9000000, first_frame: 1 }
        - { client: b, node: "h:2", writes: 1, request_bytes: 90, first_frame: 1 }
      traffic_error:
        - { node: "h:1", code: OOM, reason: command not allowed when used memory, count: 7, first_frame: 50 }
        - { node: "h:2", command: EVAL, code: OOM, count: 7, first_frame: 50 }
    expect: []
