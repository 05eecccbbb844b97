tests:
  - name: the server on one host fits; on the other, one is too large and one has no maxmemory
    given:
      host: [{ machine: m, memory_bytes: 8000 }, { machine: n, memory_bytes: 8000 }]
      host_process:
        - { node: "m:1", machine: m, cgroup_limit_bytes: 8000 }
        - { node: "n:1", machine: n }
        - { node: "n:2", machine: n }
      memory: [{ node: "m:1", limit_bytes: 6000 }, { node: "n:1", limit_bytes: 9000 }, { node: "n:2", limit_bytes: 0 }]
    expect: [{ machine: n, nodes: 1 }]
  - name: a share of the host is advised only if the data fits
    given:
      host: [{ machine: m, memory_bytes: 1000, nodes: 2 }, { machine: o, memory_bytes: 1000, nodes: 1 }]
      host_process: [{ node: a, machine: m }, { node: b, machine: o }, { node: c, machine: m }]
      memory:
        - { node: a, used_bytes: 100, limit_bytes: 2000 }
        - { node: b, used_bytes: 700, limit_bytes: 2000 }
        - { node: c, used_bytes: 100, limit_bytes: 200 }
    expect: [{ too_high: a, new_maxmemory: 300 }, { too_high: b, new_maxmemory: null }]
  - name: the same in a container
    given:
      pod: [{ node: a, memory_limit: 1000 }, { node: b, memory_limit: 1000 }]
      memory: [{ node: a, used_bytes: 100, limit_bytes: 2000 }, { node: b, used_bytes: 700, limit_bytes: 2000 }]
    expect: [{ node: a, new_maxmemory: 600 }, { node: b, new_maxmemory: null }]
