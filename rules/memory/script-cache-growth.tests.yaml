tests:
  - name: a new script for each call
    given: { memory: [{ node: "h:9001", cached_scripts: 50000, scripts_bytes: 90000000 }] }
    expect: [{ node: "h:9001", scripts: 50000 }]
  - name: an application's own, or not counted
    given: { memory: [{ node: "h:9001", cached_scripts: 60, scripts_bytes: 900000 }, { node: "h:9002" }] }
    expect: []
