tests:
  - name: a container with little room
    given:
      host_process:
        - { node: "h:9001", machine: m, cgroup_limit_bytes: 4000000000,
            rss_bytes: 3500000000 }
      host: [{ machine: m, memory_available_bytes: 20000000000 }]
      persistence: [{ node: "h:9001", save_copied_bytes: 900000000, aof_copied_bytes: 0 }]
    expect: [{ node: "h:9001", copied_bytes: 900000000, free_bytes: 500000000 }]
  - name: a full host
    given:
      host_process: [{ node: "h:9001", machine: m, rss_bytes: 3000000000 }]
      host: [{ machine: m, memory_available_bytes: 200000000 }]
      persistence: [{ node: "h:9001", save_copied_bytes: 900000000 }]
    expect: [{ node: "h:9001", free_bytes: 200000000 }]
  - name: room enough, small copies, or one is running
    given:
      host_process:
        - { node: "h:9001", machine: m, rss_bytes: 3000000000 }
        - { node: "i:9001", machine: i, rss_bytes: 3000000 }
        - { node: "i:9002", machine: i, rss_bytes: 3000000000 }
      host: [{ machine: m, memory_available_bytes: 20000000000 }, { machine: i, memory_available_bytes: 100000 }]
      persistence:
        - { node: "h:9001", save_copied_bytes: 900000000 }
        - { node: "i:9001", save_copied_bytes: 900000 }
        - { node: "i:9002", save_copied_bytes: 900000000, saving: 1 }
    expect: []
  - name: an AOF rewrite is running, and its copies are in use already
    given:
      host_process: [{ node: "h:1", machine: m }]
      host: [{ machine: m, memory_available_bytes: 200000000 }]
      persistence: [{ node: "h:1", aof_copied_bytes: 900000000, aof_rewriting: 1 }]
    expect: []
  - name: the page cache fills the container
    given:
      persistence: [{ node: a, save_copied_bytes: 200000000 }]
      host_process: [{ node: a, rss_bytes: 900000000, cgroup_limit_bytes: 2000000000, cgroup_used_bytes: 1990000000 }]
    expect: []
