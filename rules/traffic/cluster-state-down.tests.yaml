tests:
  - name: it came up and went down again
    given:
      traffic_event:
        - { node: "h:1", kind: cluster_up, seconds: 1.0 }
        - { node: "h:1", kind: cluster_down, seconds: 3.0 }
      bus_node: [{ node: "h:1", last_s: 9.0 }]
    expect: [{ nodes: 1 }]
