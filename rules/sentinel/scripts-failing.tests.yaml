tests:
  - name: one waits for its next try
    given:
      sentinel: [{ node: "s:1", queued_scripts: 1, running_scripts: 0 }]
    expect: [{ node: "s:1", queued: 1 }]
  - name: one runs
    given: { sentinel: [{ node: "s:1", queued_scripts: 1, running_scripts: 1 }] }
    expect: []
