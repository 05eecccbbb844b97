tests:
  - name: the client gets other errors, too
    given:
      traffic_error:
        - { node: "h:1", client: c, code: ERR, count: 2, reason: "Protocol error: invalid bulk length" }
        - { node: "h:1", client: c, code: ERR, count: 2, reason: syntax error }
    expect: [{ count: 2, meaning: too_large }]
