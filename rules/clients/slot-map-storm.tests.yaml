tests:
  - name: a hundred a second
    given:
      counter:
        - { node: "h:1", name: slot_map_requests, total: 100000, trend: growing, increase: 200, per_second: 100 }
    expect: [{ node: "h:1", per_second: 100.0 }]
  - name: clients that all have just asked
    given:
      counter:
        - { node: "h:1", name: slot_map_requests, total: 100, trend: past }
        - { node: "h:2", name: slot_map_requests, total: 100, trend: past }
      client: [{ node: "h:1", command: "cluster|shards", idle_seconds: 0, own: 0, host: a }]
    parameters: { clients: 1 }
    expect: [{ node: "h:1", clients: 1, host: a }]
  - name: a storm that has ended, the requests of this scan, and another counter
    given:
      counter:
        - { node: "h:1", name: slot_map_requests, total: 90000000, trend: past, increase: 0, per_second: 0 }
        - { node: "h:2", name: slot_map_requests, total: 9, trend: growing, increase: 2, per_second: 400 }
        - { node: "h:2", name: total_commands_processed, total: 90000, trend: growing, increase: 900, per_second: 450 }
    expect: []
  - name: clients that do something else, or asked long ago
    given:
      counter: [{ node: "h:1", name: slot_map_requests, total: 4, trend: past }]
      client:
        - { node: "h:1", command: get, idle_seconds: 0, own: 0, host: a }
        - { node: "h:1", command: "cluster|slots", idle_seconds: 60, own: 0, host: a }
    parameters: { clients: 1 }
    expect: []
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
  - name: the short measurement of a first scan
    given:
      counter: [{ node: "h:1", name: slot_map_requests, total: 110, trend: growing, increase: 10, per_second: 93.7 }]
    expect: [{ node: "h:1", per_second: 93.7 }]
