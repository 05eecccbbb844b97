tests:
  - name: six on two CPUs
    given:
      host: [{ machine: m, nodes: 6, cpus: 2 }]
      host_process: [{ node: "10.0.0.1:1", machine: m }]
      placement: [{ node: "10.0.0.1:1", loopback: 0 }]
    expect: [{ machine: m, nodes: 6, cpus: 2 }]
  - name: a test setup on loopback; a large host
    given:
      host: [{ machine: m, nodes: 6, cpus: 2 }, { machine: n, nodes: 6, cpus: 16 }]
      host_process: [{ node: "127.0.0.1:1", machine: m }, { node: "10.0.0.2:1", machine: n }]
      placement: [{ node: "127.0.0.1:1", loopback: 1 }, { node: "10.0.0.2:1", loopback: 0 }]
    expect: []
