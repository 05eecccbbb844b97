tests:
  - name: a long list
    given:
      traffic_command:
        - { client: 10.0.0.9, node: "h:1", command: LRANGE, largest_reply: 1048576, largest_reply_frame: 7, calls: 1 }
    expect: [{ client: 10.0.0.9, node: "h:1", command: LRANGE, bytes: 1048576, frame: 7 }]
  - name: smaller ones
    given:
      traffic_command:
        - { client: 10.0.0.9, node: "h:1", command: LRANGE, largest_reply: 1048575, largest_reply_frame: 7, calls: 100 }
    expect: []
