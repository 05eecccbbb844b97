tests:
  - name: a scanner
    given:
      traffic_command:
        - { client: h9, node: "h1:7001", command: POST, calls: 1, first_frame: 4, stream: 0 }
        - { client: h9, node: "h1:7001", command: "HOST:", calls: 1, first_frame: 9, stream: 1 }
    expect: [{ client: h9, node: "h1:7001", count: 2, first_frame: 4 }]
  - name: the server closed without an answer
    given:
      traffic_unparsed: [{ client: h9, server: "h1:7001", kind: http, bus: 0, count: 2, first_frame: 4, stream: 0 }]
    expect: [{ client: h9, node: "h1:7001", count: 2, first_frame: 4 }]
  - name: commands, a bus port, other text
    given:
      traffic_unparsed:
        - { client: h9, server: "h1:17001", kind: http, bus: 1, count: 2, first_frame: 4, stream: 0 }
        - { client: h9, server: "h1:7001", kind: text, bus: 0, count: 2, first_frame: 4, stream: 0 }
      traffic_command: [{ client: h9, node: "h1:7001", command: GET, calls: 1, first_frame: 4, stream: 0 }]
    expect: []
