tests:
  - name: a broken client
    given:
      traffic_error:
        - { client: h9, node: "h1:7001", reason: "Protocol error: invalid bulk length", count: 2, first_frame: 5,
            stream: 0 }
    expect: [{ client: h9, node: "h1:7001", count: 2, reason: "Protocol error: invalid bulk length" }]
  - name: other errors
    given:
      traffic_error: [{ client: h9, node: "h1:7001", reason: syntax error, count: 2, first_frame: 5, stream: 0 }]
    expect: []
  - name: the client gets other errors, too
    given:
      traffic_error:
        - { node: "h:1", client: c, code: ERR, count: 2, reason: "Protocol error: invalid bulk length" }
        - { node: "h:1", client: c, code: ERR, count: 2, reason: syntax error }
    expect: [{ count: 2, meaning: too_large }]
