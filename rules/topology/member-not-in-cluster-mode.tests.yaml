tests:
  - name: a standalone server is named beside a cluster that does not list it
    given:
      node: [{ node: "h:4", state: not_cluster }]
      member: [{ node: "h:1", observers: 5 }, { node: "h:4", observers: 0 }]
    expect: []
  - name: in a log
    given: { reported_fault: [{ node: a, kind: cluster-mode-off }, { node: b, kind: exits }] }
    expect: [{ node: a }]
