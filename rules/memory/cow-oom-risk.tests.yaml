tests:
  - name: an AOF rewrite is running, and its copies are in use already
    given:
      host_process: [{ node: "h:1", machine: m }]
      host: [{ machine: m, memory_available_bytes: 200000000 }]
      persistence: [{ node: "h:1", aof_copied_bytes: 900000000, aof_rewriting: 1 }]
    expect: []
