tests:
  - name: five seconds ahead
    given:
      clock:
        - { node: "h:9001", skew_ms: 5000, uncertainty_ms: 2 }
        - { node: "h:9002", skew_ms: 0, uncertainty_ms: 2 }
        - { node: "h:9003", skew_ms: 1, uncertainty_ms: 2 }
    expect: [{ node: "h:9001", difference_ms: 4999, direction: ahead }]
  - name: this host is wrong, a slow answer, or two nodes of which nobody knows which is right
    given:
      clock:
        - { node: "h:9001", skew_ms: -60000, uncertainty_ms: 2 }
        - { node: "h:9002", skew_ms: -60001, uncertainty_ms: 2 }
        - { node: "h:9003", skew_ms: -57500, uncertainty_ms: 1500 }
    expect: []
  - name: two nodes
    given:
      clock: [{ node: "h:9001", skew_ms: 5000, uncertainty_ms: 2 }, { node: "h:9002", skew_ms: 0, uncertainty_ms: 2 }]
    expect: [{ case: pair, node: "h:9001", other: "h:9002", difference_seconds: 5 }]
