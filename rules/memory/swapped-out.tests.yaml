tests:
  - name: a gigabyte in swap
    given: { host_process: [{ node: "h:9001", machine: m, swap_bytes: 1073741824, rss_bytes: 4294967296 }] }
    expect: [{ node: "h:9001", swap_bytes: 1073741824 }]
  - name: a few pages, a small part of a large server, nothing known
    given:
      host_process:
        - { node: "h:9001", machine: m, swap_bytes: 4096, rss_bytes: 8000 }
        - { node: "h:9002", machine: m, swap_bytes: 100000000, rss_bytes: 90000000000 }
        - { node: "h:9003", machine: m, rss_bytes: 90000000000 }
    expect: []
