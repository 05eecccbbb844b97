tests:
  - name: a benchmark against production
    given:
      traffic_command:
        - { client: job, node: "h:1", command: ZADD, calls: 168500, first_frame: 10, p50_us: 310000 }
        - { client: app, node: "h:1", command: GET, calls: 59, timed: 59, max_frame: 99, max_us: 660000 }
    expect: [{ client: job, victim: app }]
  - name: a busy client and one stall
    given:
      traffic_command:
        - { client: job, node: "h:1", command: ZADD, calls: 168500, first_frame: 10, p50_us: 200 }
        - { client: app, node: "h:1", command: GET, calls: 59, timed: 59, max_frame: 99, max_us: 660000 }
    expect: []
  - name: a flood delays only itself; others are fast, were slow before it, sent too little, or use another node
    given:
      traffic_command:
        - { client: job, node: "h:1", calls: 168500, first_frame: 10, p50_us: 310000, timed: 900, max_frame: 99,
            max_us: 660000 }
        - { client: a, node: "h:1", calls: 59, timed: 59, max_frame: 99, max_us: 900 }
        - { client: b, node: "h:1", calls: 59, timed: 59, max_frame: 5, max_us: 660000 }
        - { client: c, node: "h:1", calls: 2, timed: 2, max_frame: 99, max_us: 660000 }
        - { client: d, node: "h:2", calls: 59, timed: 59, max_frame: 99, max_us: 660000 }
    expect: []
  - name: one slow node has little traffic, and another is loaded evenly
    given:
      traffic_command:
        - { client: a, node: "h:1", calls: 900, first_frame: 10, p50_us: 310000 }
        - { client: b, node: "h:1", calls: 59, timed: 59, max_frame: 99, max_us: 660000 }
        - { client: a, node: "h:2", calls: 90000, first_frame: 10, p50_us: 310000 }
        - { client: b, node: "h:2", calls: 90000, timed: 90000, max_frame: 99, max_us: 660000 }
    expect: []
