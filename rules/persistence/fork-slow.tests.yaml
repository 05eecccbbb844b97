tests:
  - name: a large node forks at the usual speed, beside a smaller one with a short timeout
    given:
      activity: [{ node: "h:1", fork_us: 150000 }]
      memory: [{ node: "h:1", rss_bytes: 17179869184 }, { node: "h:2", rss_bytes: 1073741824 }]
      node: [{ node: "h:1", node_timeout_ms: 15000 }, { node: "h:2", node_timeout_ms: 500 }]
    expect: []
  - name: all nodes get the same timeout
    given:
      activity: [{ node: a, fork_us: 2000000 }, { node: b, fork_us: 4500000 }]
      memory: [{ node: a, rss_bytes: 1000 }, { node: b, rss_bytes: 1000 }]
      node: [{ node: a, node_timeout_ms: 5000 }, { node: b, node_timeout_ms: 5000 }]
    expect: [{ node: a, wanted_ms: 25000 }, { node: b, wanted_ms: 25000 }]
