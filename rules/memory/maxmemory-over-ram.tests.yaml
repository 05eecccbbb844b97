tests:
  - name: two servers with 6 GB each on 8 GB
    given:
      host: [{ machine: m, memory_bytes: 8000000000 }]
      host_process: [{ node: "h:9001", machine: m }, { node: "h:9002", machine: m }]
      memory: [{ node: "h:9001", limit_bytes: 6000000000 }, { node: "h:9002", limit_bytes: 6000000000 }]
    expect: [{ machine: m, nodes: 2, sum_bytes: 12000000000 }]
  - name: maxmemory equals the limit of the container
    given:
      host_process: [{ node: "h:9001", cgroup_limit_bytes: 1073741824 }]
      memory: [{ node: "h:9001", limit_bytes: 1073741824, used_bytes: 5 }]
    expect: [{ case: container, limit_bytes: 1073741824 }]
  - name: room enough, no maxmemory, no limit
    given:
      host_process:
        - { node: "h:9001", cgroup_limit_bytes: 2000 }
        - { node: "h:9002", cgroup_limit_bytes: 2000 }
        - { node: "h:9003" }
      memory:
        - { node: "h:9001", limit_bytes: 1000 }
        - { node: "h:9002", limit_bytes: 0 }
        - { node: "h:9003", limit_bytes: 1000 }
    expect: []
  - name: the limit of a pod without a shell
    given:
      memory: [{ node: "a:1", limit_bytes: 1000 }, { node: "b:1", limit_bytes: 1000 }]
      pod: [{ node: "a:1", pod: a, namespace: n, container: c, restarts: 0, memory_limit: 500 }]
    expect: [{ node: "a:1", case: container, limit_bytes: 500 }]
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
  - name: equal, and lower
    given:
      container:
        - { node: "a:1", workload: a, memory_limit: 100, maxmemory: 100 }
        - { node: "b:1", workload: b, memory_limit: 50, maxmemory: 100 }
    expect: [{ case: in_files, workload: a }, { workload: b, limit_bytes: 50 }]
  - name: room to spare, or no limit
    given: { container: [{ node: "a:1", memory_limit: 200, maxmemory: 100 }, { node: "b:1", maxmemory: 100 }] }
    expect: []
  - name: the advised limit
    given:
      container: [{ node: a, deployment: d, workload: w, memory_limit_at: f, memory_limit: 900, maxmemory: 1000 }]
    expect: [{ wanted_bytes: 1500 }]
