tests:
  - name: an empty queue, polled from late in the capture
    given:
      traffic_command:
        - { client: 10.0.0.9, node: "h:1", command: RPOP, calls: 20000, misses: 20000, first_frame: 5,
            first_at: "2026-01-01T00:10:00Z", last_at: "2026-01-01T00:10:10Z" }
    expect: [{ client: 10.0.0.9, command: RPOP, per_second: 2000, percent: 100 }]
  - name: a queue with jobs, a slow poller, a cache that misses
    given:
      traffic_command:
        - { client: 10.0.0.9, node: "h:1", command: RPOP, calls: 20000, misses: 2000, first_frame: 5,
            first_at: "2026-01-01T00:10:00Z", last_at: "2026-01-01T00:10:10Z" }
        - { client: 10.0.0.8, node: "h:1", command: RPOP, calls: 200, misses: 200, first_frame: 5,
            first_at: "2026-01-01T00:10:00Z", last_at: "2026-01-01T00:10:10Z" }
        - { client: 10.0.0.7, node: "h:1", command: GET, calls: 20000, misses: 20000, first_frame: 5,
            first_at: "2026-01-01T00:10:00Z", last_at: "2026-01-01T00:10:10Z" }
    expect: []
