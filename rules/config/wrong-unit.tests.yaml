tests:
  - name: seconds were meant
    given:
      config:
        - { node: "h:1", name: cluster-node-timeout, value: "15", origin: live }
        - { node: "h:2", name: cluster-node-timeout, value: "15", origin: live }
    expect: [{ node: "h:1", nodes: 2, value: 15, case: milliseconds, wanted: 15000, affected: "h:1 h:2" }]
  - name: megabytes, and seconds
    given:
      config:
        - { node: "h:1", name: maxmemory, value: "512", origin: live }
        - { node: "h:1", name: repl-timeout, value: "60000", origin: live }
    expect: [{ name: maxmemory, case: bytes }, { name: repl-timeout, case: seconds, wanted: 60 }]
  - name: short, small or without a limit, and meant so
    given:
      config:
        - { node: "h:1", name: cluster-node-timeout, value: "500", origin: live }
        - { node: "h:1", name: maxmemory, value: "0", origin: live }
        - { node: "h:1", name: repl-timeout, value: "600", origin: live }
    expect: []
  - name: a line that does not count
    given: { config: [{ node: "h:1", name: cluster-node-timeout, value: "15", origin: /c, shadowed: 1 }] }
    expect: []
  - name: a file gives maxmemory with a unit
    given: { config: [{ node: "h:1", name: maxmemory, value: 512mb, origin: /c }] }
    expect: []
  - name: a repl-timeout of hours, and a node timeout outside a cluster
    given:
      node: [{ node: "h:1", cluster_enabled: 0 }]
      config:
        - { node: "h:1", name: cluster-node-timeout, value: "15", origin: live }
        - { node: "h:1", name: repl-timeout, value: "7200", origin: live }
        - { node: "h:2", name: repl-timeout, value: "86400", origin: live }
    expect: []
