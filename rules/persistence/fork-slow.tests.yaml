tests:
  - name: a second for ten GB
    given:
      activity: [{ node: "h:9001", fork_us: 1000000 }]
      memory: [{ node: "h:9001", rss_bytes: 10737418240 }]
      node: [{ node: "h:9001", node_timeout_ms: 15000 }]
    expect: [{ node: "h:9001", fork_ms: 1000 }]
  - name: a small node with a short timeout
    given:
      activity: [{ node: "h:9001", fork_us: 600000 }]
      memory: [{ node: "h:9001", rss_bytes: 10000000 }]
      node: [{ node: "h:9001", node_timeout_ms: 2000 }]
    expect: [{ node: "h:9001", fork_ms: 600 }]
  - name: as usual, or never forked
    given:
      activity:
        - { node: "h:9001", fork_us: 100000 }
        - { node: "h:9002", fork_us: 0 }
        - { node: "h:9003", fork_us: 30000 }
      memory:
        - { node: "h:9001", rss_bytes: 10737418240 }
        - { node: "h:9002", rss_bytes: 10737418240 }
        - { node: "h:9003", rss_bytes: 10000000 }
      node:
        - { node: "h:9001", node_timeout_ms: 15000 }
        - { node: "h:9002", node_timeout_ms: 15000 }
        - { node: "h:9003", node_timeout_ms: 15000 }
    expect: []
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
