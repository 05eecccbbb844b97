tests:
  - name: an old kernel's default
    given:
      host: [{ machine: m, somaxconn: 128 }]
      host_process: [{ node: "h:9001", machine: m }]
      config: [{ node: "h:9001", name: tcp-backlog, value: "511", origin: live }]
    expect: [{ machine: m, somaxconn: 128, backlog: 511 }]
  - name: a new kernel, another host, a value in a file
    given:
      host: [{ machine: m, somaxconn: 4096 }, { machine: n, somaxconn: 128 }]
      host_process: [{ node: "h:9001", machine: m }, { node: "h:9002", machine: n }]
      config:
        - { node: "h:9001", name: tcp-backlog, value: "511", origin: live }
        - { node: "h:9002", name: tcp-backlog, value: "511", origin: /c/redis.conf }
        - { node: "h:9002", name: repl-timeout, value: "511", origin: live }
    expect: []
  - name: stated in pasted text or a log (backlog-warning)
    given:
      reported_fault:
        - { node: "h:1", kind: backlog-warning, text: x }
        - { node: "h:9", kind: other, text: x }
    expect: [{ case: reported, node: "h:1" }]
