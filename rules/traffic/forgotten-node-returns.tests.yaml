tests:
  - name: seventy seconds later
    given:
      traffic_event: [{ kind: forgotten, node: "h1:7001", subject: "h2:7001", frame: 9, seconds: 1.0 }]
      bus_node: [{ node: "h2:7001", last_s: 71.0, last_frame: 900 }]
    expect: [{ node: "h2:7001", forgetter: "h1:7001", seconds: 70, last_frame: 900 }]
  - name: within the minute, other events
    given:
      traffic_event:
        - { kind: forgotten, node: "h1:7001", subject: "h2:7001", frame: 9, seconds: 20.0 }
        - { kind: fail, node: "h1:7001", subject: "h2:7001", frame: 9, seconds: 1.0 }
      bus_node: [{ node: "h2:7001", last_s: 71.0, last_frame: 900 }]
    expect: []
  - name: the forgotten node was stopped, and the others keep sending
    given:
      traffic_event: [{ node: "h:1", kind: forgotten, subject: "h:2", seconds: 1.0 }]
      bus_node: [{ node: "h:1", last_s: 90.0 }, { node: "h:2", last_s: 2.0 }]
    expect: []
