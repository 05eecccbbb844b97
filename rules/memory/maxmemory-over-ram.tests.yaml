tests:
  - name: the server on one machine fits; on the other, one is too large and one has no maxmemory
    given:
      host: [{ machine: m, memory_bytes: 8000 }, { machine: n, memory_bytes: 8000 }]
      host_process:
        - { node: "m:1", machine: m, cgroup_limit_bytes: 8000 }
        - { node: "n:1", machine: n }
        - { node: "n:2", machine: n }
      memory: [{ node: "m:1", limit_bytes: 6000 }, { node: "n:1", limit_bytes: 9000 }, { node: "n:2", limit_bytes: 0 }]
    expect: [{ machine: n, nodes: 1 }]
