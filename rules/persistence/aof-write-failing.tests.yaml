tests:
  - name: the disk of a replica is full, not that of its master
    given:
      persistence: [{ node: "h:2", aof_enabled: 1, aof_write_status: err }]
      node: [{ node: "h:1", role: master }, { node: "h:2", role: replica }]
      disk: [{ node: "h:1", free_bytes: 9000000 }, { node: "h:2", free_bytes: 0 }]
    expect: [{ node: "h:2", effect: not_persisted, free_bytes: 0 }]
