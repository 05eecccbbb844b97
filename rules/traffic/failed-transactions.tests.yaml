tests:
  - name: a fight for a key
    given:
      traffic_error:
        - { client: h9, node: "h1:7001", command: EXEC, code: (null), count: 4, first_frame: 5 }
        - { client: h9, node: "h1:7001", command: EXEC, code: EXECABORT, count: 1, first_frame: 6 }
      traffic_command:
        - { client: h9, node: "h1:7001", command: EXEC, calls: 20 }
        - { client: h9, node: "h1:7001", command: MULTI, calls: 90 }
    expect: [{ client: h9, node: "h1:7001", count: 5, calls: 20, percent: 25, conflicts: 4 }]
  - name: few, a small share, other clients, other errors
    given:
      traffic_error:
        - { client: h9, node: "h1:7001", command: EXEC, code: (null), count: 4, first_frame: 5 }
        - { client: h8, node: "h1:7001", command: EXEC, code: (null), count: 5, first_frame: 5 }
        - { client: h7, node: "h1:7001", command: EXEC, code: MOVED, count: 5, first_frame: 5 }
        - { client: h7, node: "h1:7001", command: INCR, code: EXECABORT, count: 5, first_frame: 5 }
      traffic_command:
        - { client: h9, node: "h1:7001", command: EXEC, calls: 4 }
        - { client: h8, node: "h1:7001", command: EXEC, calls: 21 }
        - { client: h8, node: "h2:7001", command: EXEC, calls: 5 }
        - { client: h7, node: "h1:7001", command: EXEC, calls: 5 }
    expect: []
