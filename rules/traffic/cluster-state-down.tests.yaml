tests:
  - name: two nodes, for long
    given:
      traffic_event:
        - { kind: cluster_down, node: "h1:7001", frame: 50, seconds: 3.0, at: "2026-01-01T00:00:00Z" }
        - { kind: cluster_down, node: "h3:7001", frame: 52, seconds: 3.1, at: "2026-01-01T00:00:01Z" }
        - { kind: cluster_up, node: "h3:7001", frame: 90, seconds: 5.1 }
      bus_node: [{ node: "h1:7001", last_s: 9.0 }]
    expect: [{ nodes: 2, node: "h1:7001", frame: 50 }]
  - name: for a moment, or at the end
    given:
      traffic_event:
        - { kind: cluster_down, node: "h1:7001", frame: 50, seconds: 3.0 }
        - { kind: cluster_up, node: "h1:7001", frame: 60, seconds: 3.5 }
        - { kind: cluster_down, node: "h3:7001", frame: 80, seconds: 8.5 }
      bus_node: [{ node: "h1:7001", last_s: 9.0 }]
    expect: []
  - name: it came up and went down again
    given:
      traffic_event:
        - { node: "h:1", kind: cluster_up, seconds: 1.0 }
        - { node: "h:1", kind: cluster_down, seconds: 3.0 }
      bus_node: [{ node: "h:1", last_s: 9.0 }]
    expect: [{ nodes: 1 }]
