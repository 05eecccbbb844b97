tests:
  - name: the small container is another node's
    given:
      memory: [{ node: "h:1", used_bytes: 1000000000, limit_bytes: 0, host_bytes: 16000000000 }]
      placement: [{ node: "h:1", machine: h }]
      host_process: [{ node: "h:2", machine: h, cgroup_limit_bytes: 2000000000 }]
    expect: []
