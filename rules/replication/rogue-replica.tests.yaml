tests:
  - name: a backup fetches an RDB, and a tool reads the stream without a port
    given:
      attached_replica:
        - { node: "h:1", replica: "x:7777", port: 7777, state: send_bulk, member: 0 }
        - { node: "h:1", replica: "x:0", port: 0, state: online, member: 0 }
      member: [{ node: "h:1", observers: 5 }]
    expect: []
