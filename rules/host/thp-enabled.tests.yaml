tests:
  - name: half of a large server
    given: { host_process: [{ node: "h:9001", machine: m, huge_bytes: 2147483648, rss_bytes: 4294967296 }] }
    expect: [{ node: "h:9001", huge_bytes: 2147483648 }]
  - name: a few megabytes, a server that switched them off, nothing known
    given:
      host_process:
        - { node: "h:9001", machine: m, huge_bytes: 4194304, rss_bytes: 8000000 }
        - { node: "h:9002", machine: m, huge_bytes: 2147483648, huge_pages_off: 1 }
        - { node: "h:9003", machine: m }
    expect: []
  - name: stated in pasted text or a log (huge-pages-warning)
    given:
      reported_fault:
        - { node: "h:1", kind: huge-pages-warning, text: x }
        - { node: "h:9", kind: other, text: x }
    expect: [{ case: reported, node: "h:1" }]
