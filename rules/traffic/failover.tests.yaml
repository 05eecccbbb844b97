tests:
  - name: no election precedes it
    given:
      traffic_event: [{ node: "h:4", kind: promoted, epoch: 7, frame: 12 }, { node: "h:1", kind: fail, frame: 90 }]
    expect: [{ reason: takeover }]
