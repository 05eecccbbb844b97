tests:
  - name: only the publishers were changed
    given:
      client: [{ node: "h:1", host: w, command: subscribe }]
      command_stat: [{ node: "h:1", command: spublish, calls: 500 }]
    expect: [{ kind: sharded, node: "h:1" }]
  - name: both are plain
    given:
      client: [{ node: "h:1", host: w, command: subscribe }]
      command_stat: [{ node: "h:1", command: publish, calls: 500 }]
    expect: []
  - name: notifications were switched on with CONFIG SET, and a restart has lost that
    given:
      node: [{ node: "h:1" }]
      probe: [{ kind: key-events, node: "h:1", ok: 0 }]
    expect: [{ case: notifications, node: "h:1" }]
  - name: in a capture, PUBLISH returns 0 on a lone server, and on a cluster node
    given:
      traffic_pattern:
        - { client: c, node: "a:1", access_pattern: unheard_publish, count: 105, first_frame: 4, stream: 0 }
        - { client: c, node: "b:1", access_pattern: unheard_publish, count: 105, first_frame: 5, stream: 1 }
      traffic_command:
        - { client: c, node: "a:1", command: PUBLISH, replies: 105 }
        - { client: c, node: "b:1", command: PUBLISH, replies: 105 }
      bus_node: [{ node: "b:1" }]
    expect: [{ case: capture, node: "a:1", count: 105 }]
  - name: in a capture with a short snap length, only the connections show the cluster bus
    given:
      traffic_pattern: [{ client: c, node: "b:1", access_pattern: unheard_publish, count: 105 }]
      traffic_command: [{ client: c, node: "b:1", command: PUBLISH, replies: 105 }]
      flow: [{ stream: 1, kind: bus, server: "b:10001" }]
    expect: []
