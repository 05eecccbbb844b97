tests:
  - name: a large node forks at the usual speed, beside a smaller one with a short timeout
    given:
      activity: [{ node: "h:1", fork_us: 150000 }]
      memory: [{ node: "h:1", rss_bytes: 17179869184 }, { node: "h:2", rss_bytes: 1073741824 }]
      node: [{ node: "h:1", node_timeout_ms: 15000 }, { node: "h:2", node_timeout_ms: 500 }]
    expect: []
