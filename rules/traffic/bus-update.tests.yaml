tests:
  - name: an old master comes back
    given:
      traffic_event:
        - { kind: update, node: "10.0.0.1:7001", subject: "10.0.0.4:7001", epoch: 7, frame: 9, slots: "0-5460",
            at: "2026-01-01T00:00:00Z" }
    expect: [{ node: "10.0.0.1:7001", subject: "10.0.0.4:7001", epoch: 7, count: 1 }]
  - name: other events
    given:
      traffic_event:
        - { kind: promoted, node: "10.0.0.4:7001", epoch: 7, frame: 9 }
        - { kind: update, node: "10.0.0.4:7001", epoch: 7, frame: 9 }
    expect: []
