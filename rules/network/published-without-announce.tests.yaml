tests:
  - name: published under another number
    given:
      container:
        - { node: "a:6379", deployment: d, cluster_enabled: 1, port: 6379, published_port: 7100, published_at: "c:4",
            announces: nothing }
    expect: [{ node: "a:6379", nodes: 1, place: "c:4", outside: 7100 }]
  - name: announced, not published, or not in a cluster
    given:
      container:
        - { node: "a:1", cluster_enabled: 1, published_at: "c:4", announces: outside }
        - { node: "b:1", cluster_enabled: 1, announces: nothing }
        - { node: "c:1", cluster_enabled: 0, published_at: "c:9", announces: nothing }
    expect: []
  - name: a Sentinel
    given: { sentinel_monitor: [{ node: s, deployment: d, published_at: "c:1" }, { node: t, deployment: e }] }
    expect: [{ case: sentinel, deployment: d }]
