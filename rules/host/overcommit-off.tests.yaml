tests:
  - name: the host that is short of memory runs only a small server
    given:
      host: [{ machine: m, overcommit_memory: 0, memory_available_bytes: 1000000000 }]
      host_process:
        - { node: "m:1", machine: m, rss_bytes: 9000000 }
        - { node: "n:1", machine: n, rss_bytes: 3000000000 }
    expect: []
