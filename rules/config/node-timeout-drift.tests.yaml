tests:
  - name: one of three
    given:
      config_drift:
        - { node: "h:2", name: cluster-node-timeout, value: "15000", usual: "5000", nodes_usual: 2, nodes: 3 }
    expect: [{ node: "h:2", timeout_ms: 15000, usual_ms: 5000, nodes: 2 }]
  - name: another setting
    given:
      config_drift: [{ node: "h:2", name: cluster-migration-barrier, value: "2", usual: "1", nodes_usual: 2, nodes: 3 }]
    expect: []
