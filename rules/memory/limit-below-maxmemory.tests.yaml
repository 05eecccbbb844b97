tests:
  - name: the advised limit
    given:
      container: [{ node: a, deployment: d, workload: w, memory_limit_at: f, memory_limit: 900, maxmemory: 1000 }]
    expect: [{ wanted_bytes: 1500 }]
