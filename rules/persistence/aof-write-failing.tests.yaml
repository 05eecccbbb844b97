tests:
  - name: no space left
    given:
      persistence: [{ node: "h:9001", aof_enabled: 1, aof_write_status: err }]
      node: [{ node: "h:9001", role: master }]
    expect: [{ node: "h:9001", effect: refuses, case: disk_in_doubt }]
  - name: the AOF was switched off meanwhile
    given:
      persistence: [{ node: "h:9001", aof_enabled: 0, aof_write_status: err }]
      node: [{ node: "h:9001", role: master }]
    expect: []
  - name: all is written
    given:
      persistence: [{ node: "h:9001", aof_enabled: 1, aof_write_status: ok }]
      node: [{ node: "h:9001", role: master }]
    expect: []
  - name: stated in pasted text or a log (aof-write-failed)
    given:
      reported_fault:
        - { node: "h:1", kind: aof-write-failed, text: x }
        - { node: "h:9", kind: other, text: x }
    expect: [{ case: reported, node: "h:1" }]
  - name: the disk of a replica is full, not that of its master
    given:
      persistence: [{ node: "h:2", aof_enabled: 1, aof_write_status: err }]
      node: [{ node: "h:1", role: master }, { node: "h:2", role: replica }]
      disk: [{ node: "h:1", free_bytes: 9000000 }, { node: "h:2", free_bytes: 0 }]
    expect: [{ node: "h:2", effect: not_persisted, free_bytes: 0 }]
