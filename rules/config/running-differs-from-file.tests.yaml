tests:
  - name: one of two nodes has a changed setting
    given:
      config_difference: [{ node: "h:2", name: hz, running: "50", written: "10", secret: 0 }]
      runs_from: [{ node: "h:1", file: /1.conf }, { node: "h:2", file: /2.conf }]
    expect: [{ settings: 1, file: /2.conf }]
