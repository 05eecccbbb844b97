tests:
  - name: the small container is another node's
    given:
      memory: [{ node: "h:1", used_bytes: 1000000000, limit_bytes: 0, host_bytes: 16000000000 }]
      placement: [{ node: "h:1", machine: h }]
      host_process: [{ node: "h:2", machine: h, cgroup_limit_bytes: 2000000000 }]
    expect: []
  - name: the share is not advised if it is below the data or above the limit of the pod
    given:
      memory:
        - { node: a, used_bytes: 300, limit_bytes: 0, host_bytes: 1000 }
        - { node: b, used_bytes: 300, limit_bytes: 0, host_bytes: 1000 }
        - { node: c, used_bytes: 800, limit_bytes: 0, host_bytes: 1000 }
      placement: [{ node: a, machine: a }, { node: b, machine: b }, { node: c, machine: c }]
      pod: [{ node: b, memory_limit: 500 }]
    expect: [{ node: a, share_fits: 1 }, { node: b, share_fits: 0 }, { node: c, share_fits: 0 }]
