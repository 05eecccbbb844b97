tests:
  - name: an import
    given:
      traffic_command:
        - { client: 10.0.0.8, node: "10.0.0.1:6379", command: SET, writes: 1, calls: 90, request_bytes: 9000000,
            largest_request: 200000, first_frame: 5 }
        - { client: 10.0.0.7, node: "10.0.0.1:6379", command: SET, writes: 1, calls: 90, request_bytes: 9000,
            largest_request: 100, first_frame: 1 }
      traffic_error:
        - { client: 10.0.0.7, node: "10.0.0.1:6379", command: SET, code: OOM,
            reason: command not allowed when used memory, count: 7, first_frame: 50 }
    expect: [{ client: 10.0.0.8, bytes: 9000000, percent: 99, refusals: 7, frame: 50 }]
  - name: several, the only one, full before, another error
    given:
      traffic_command:
        - { client: 10.0.0.8, node: "10.0.0.1:6379", command: SET, writes: 1, calls: 90, request_bytes: 9000000,
            first_frame: 5 }
        - { client: 10.0.0.7, node: "10.0.0.1:6379", command: SET, writes: 1, calls: 90, request_bytes: 5000000,
            first_frame: 1 }
        - { client: 10.0.0.8, node: "10.0.0.2:6379", command: SET, writes: 1, calls: 90, request_bytes: 9000000,
            first_frame: 5 }
        - { client: 10.0.0.8, node: "10.0.0.3:6379", command: SET, writes: 1, calls: 90, request_bytes: 9000000,
            first_frame: 60 }
        - { client: 10.0.0.7, node: "10.0.0.3:6379", command: SET, writes: 1, calls: 90, request_bytes: 9000,
            first_frame: 1 }
        - { client: 10.0.0.8, node: "10.0.0.4:6379", command: SET, writes: 1, calls: 90, request_bytes: 9000000,
            first_frame: 5 }
        - { client: 10.0.0.7, node: "10.0.0.4:6379", command: SET, writes: 1, calls: 90, request_bytes: 9000,
            first_frame: 1 }
      traffic_error:
        - { client: 10.0.0.7, node: "10.0.0.1:6379", command: SET, code: OOM,
            reason: command not allowed when used memory, count: 7, first_frame: 50 }
        - { client: 10.0.0.7, node: "10.0.0.2:6379", command: SET, code: OOM,
            reason: command not allowed when used memory, count: 7, first_frame: 50 }
        - { client: 10.0.0.7, node: "10.0.0.3:6379", command: SET, code: OOM,
            reason: command not allowed when used memory, count: 7, first_frame: 50 }
        - { client: 10.0.0.7, node: "10.0.0.4:6379", command: SET, code: MISCONF, count: 7, first_frame: 50 }
    expect: []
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
