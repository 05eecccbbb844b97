tests:
  - name: two pods of a cluster
    given:
      container:
        - { node: "a-0:1", deployment: d, workload: a, spread: 0, replicated: 1 }
        - { node: "a-1:1", deployment: d, workload: a, spread: 0, replicated: 1 }
    expect: [{ workload: a, pods: 2 }]
  - name: spread, or on their own
    given:
      container:
        - { node: "a-0:1", deployment: d, spread: 0, replicated: 1 }
        - { node: "b-0:1", deployment: d, spread: 1, replicated: 1 }
        - { node: "c-0:1", deployment: d, spread: 0, replicated: 0 }
    expect: []
