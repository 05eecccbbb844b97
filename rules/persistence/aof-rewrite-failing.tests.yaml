tests:
  - name: of two disks, that of the failing node is quoted
    given:
      persistence: [{ node: "h:2", aof_enabled: 1, aof_rewrite_status: err }]
      disk: [{ node: "h:1", path: /1 }, { node: "h:2", path: /2 }]
    expect: [{ folder: /2 }]
