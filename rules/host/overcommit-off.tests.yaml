tests:
  - name: a server larger than what is left
    given:
      host: [{ machine: m, overcommit_memory: 0, memory_available_bytes: 1000000000 }]
      host_process:
        - { node: "h:9001", machine: m, rss_bytes: 3000000000 }
        - { node: "h:9002", machine: m, rss_bytes: 1000 }
    expect: [{ machine: m, nodes: 2, largest_bytes: 3000000000 }]
  - name: overcommit is on, or there is room
    given:
      host:
        - { machine: m, overcommit_memory: 1, memory_available_bytes: 1000 }
        - { machine: n, overcommit_memory: 0, memory_available_bytes: 9000000000 }
      host_process:
        - { node: "h:9001", machine: m, rss_bytes: 3000000000 }
        - { node: "h:9002", machine: n, rss_bytes: 3000000000 }
    expect: []
  - name: stated in pasted text or a log (overcommit-warning)
    given:
      reported_fault:
        - { node: "h:1", kind: overcommit-warning, text: x }
        - { node: "h:9", kind: other, text: x }
    expect: [{ case: reported, node: "h:1" }]
  - name: the host that is short of memory runs only a small server
    given:
      host: [{ machine: m, overcommit_memory: 0, memory_available_bytes: 1000000000 }]
      host_process:
        - { node: "m:1", machine: m, rss_bytes: 9000000 }
        - { node: "n:1", machine: n, rss_bytes: 3000000000 }
    expect: []
