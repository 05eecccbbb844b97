tests:
  - name: a hundred a second
    given:
      command_stat: [{ node: "h:1", command: "cluster|slots", calls: 100000, duration_us: 1 }]
      node: [{ node: "h:1", uptime_seconds: 1000 }]
    expect: [{ node: "h:1", per_second: 100 }]
  - name: clients that all have just asked
    given:
      command_stat: [{ node: "h:1", command: "cluster|shards", calls: 100 }]
      node: [{ node: "h:1", uptime_seconds: 100000 }]
      client: [{ node: "h:1", command: "cluster|shards", idle_seconds: 0, own: 0, host: a }]
    parameters: { clients: 1 }
    expect: [{ node: "h:1", clients: 1, host: a }]
  - name: each client once
    given:
      command_stat: [{ node: "h:1", command: "cluster|slots", calls: 400 },
        { node: "h:1", command: get, calls: 100000000 }]
      node: [{ node: "h:1", uptime_seconds: 1000 }]
      client: [{ node: "h:1", command: "cluster|slots", idle_seconds: 0, own: 1, host: a }]
    expect: []
  - name: clients that do something else, or asked long ago
    given:
      command_stat: [{ node: "h:1", command: "cluster|slots", calls: 4 }]
      node: [{ node: "h:1", uptime_seconds: 1000 }]
      client:
        - { node: "h:1", command: get, idle_seconds: 0, own: 0, host: a }
        - { node: "h:1", command: "cluster|slots", idle_seconds: 60, own: 0, host: a }
    parameters: { clients: 1 }
    expect: []
  - name: of two nodes one is asked all the time
    given:
      command_stat:
        - { node: "h:1", command: "cluster|slots", calls: 4 }
        - { node: "h:2", command: "cluster|slots", calls: 100000 }
      node: [{ node: "h:1", uptime_seconds: 1000 }, { node: "h:2", uptime_seconds: 1000 }]
      client: [{ node: "h:2", command: "cluster|slots", idle_seconds: 0, own: 0, host: a }]
    parameters: { clients: 1 }
    expect: [{ node: "h:2", clients: 1 }]
  - name: before each command
    given:
      capture_quality: [{ seconds: 10.0 }]
      traffic_peer:
        - { client: 10.0.0.9, node: "h:1", commands: 1000, map_reads: 500 }
        - { client: 10.0.0.9, node: "h:2", commands: 1000, map_reads: 500 }
    expect: [{ case: capture, client: 10.0.0.9, count: 1000, percent: 50, per_second: 100 }]
  - name: at the start only, or rarely
    given:
      capture_quality: [{ seconds: 10.0 }]
      traffic_peer:
        - { client: 10.0.0.9, node: "h:1", commands: 9000, map_reads: 200 }
        - { client: 10.0.0.8, node: "h:1", commands: 9, map_reads: 9 }
    expect: []
