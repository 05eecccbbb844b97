tests:
  - name: one node serves without full coverage
    given:
      config_drift:
        - { node: "h:2", name: cluster-require-full-coverage, value: "no", usual: "yes", nodes_usual: 5, nodes: 6 }
    expect: [{ node: "h:2", value: "no", usual: "yes" }]
  - name: other settings are other findings
    given: { config_drift: [{ node: "h:2", name: maxmemory, value: "1", usual: "0", nodes_usual: 5, nodes: 6 }] }
    expect: []
