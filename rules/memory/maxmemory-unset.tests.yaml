tests:
  - name: two nodes fill half of a host
    given:
      memory:
        - { node: "h:9001", used_bytes: 4000000000, limit_bytes: 0, host_bytes: 16000000000 }
        - { node: "h:9002", used_bytes: 4000000000, limit_bytes: 6000000000, host_bytes: 16000000000 }
      placement: [{ node: "h:9001", machine: h }, { node: "h:9002", machine: h }]
    expect: [{ node: "h:9001", nodes: 2, together_bytes: 8000000000, share_bytes: 5600000000 }]
  - name: half of its container
    given:
      memory: [{ node: "h:9001", used_bytes: 1000000000, limit_bytes: 0, host_bytes: 16000000000 }]
      placement: [{ node: "h:9001", machine: h }]
      host_process: [{ node: "h:9001", machine: h, cgroup_limit_bytes: 2000000000 }]
    expect: [{ node: "h:9001", memory_bytes: 2000000000 }]
  - name: a small dataset, or a limit
    given:
      memory:
        - { node: "h:9001", used_bytes: 4000000, limit_bytes: 0, host_bytes: 16000000000 }
        - { node: "i:9001", used_bytes: 8000000000, limit_bytes: 9000000000, host_bytes: 16000000000 }
      placement: [{ node: "h:9001", machine: h }, { node: "i:9001", machine: i }]
    expect: []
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
  - name: each server on a host has its own container
    given:
      memory:
        - { node: a, used_bytes: 20, limit_bytes: 0, host_bytes: 1000 }
        - { node: b, used_bytes: 40, limit_bytes: 0, host_bytes: 1000 }
      placement: [{ node: a, machine: h }, { node: b, machine: h }]
      host_process: [{ node: a, cgroup_limit_bytes: 100 }, { node: b, cgroup_limit_bytes: 100 }]
    expect: [{ node: b, nodes: 1, share_bytes: 70 }]
