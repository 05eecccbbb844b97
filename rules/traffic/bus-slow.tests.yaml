tests:
  - name: frozen for 700 ms
    given:
      bus_lag:
        - { node: "10.0.0.1:7001", node_id: aa, pongs: 9, mean_ms: 80.0, max_ms: 700.0, max_frame: 50, stream: 2,
            ended_s: 3.0 }
    expect: [{ node: "10.0.0.1:7001", ms: 700, frame: 50 }]
  - name: quick
    given:
      bus_lag:
        - { node: "10.0.0.1:7001", node_id: aa, pongs: 9, mean_ms: 1.0, max_ms: 499.0, max_frame: 50, stream: 2,
            ended_s: 3.0 }
    expect: []
