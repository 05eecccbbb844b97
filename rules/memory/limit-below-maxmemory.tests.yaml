tests:
  - name: equal, and lower
    given:
      container:
        - { node: "a:1", workload: a, memory_limit: 100, maxmemory: 100 }
        - { node: "b:1", workload: b, memory_limit: 50, maxmemory: 100 }
    expect: [{ workload: a }, { workload: b, limit_bytes: 50 }]
  - name: room to spare, or no limit
    given: { container: [{ node: "a:1", memory_limit: 200, maxmemory: 100 }, { node: "b:1", maxmemory: 100 }] }
    expect: []
  - name: the advised limit
    given:
      container: [{ node: a, deployment: d, workload: w, memory_limit_at: f, memory_limit: 900, maxmemory: 1000 }]
    expect: [{ wanted_bytes: 1500 }]
