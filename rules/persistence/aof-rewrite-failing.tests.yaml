tests:
  - name: no room for two files
    given: { persistence: [{ node: "h:9001", aof_enabled: 1, aof_rewrite_status: err, aof_rewriting: 0 }] }
    expect: [{ node: "h:9001" }]
  - name: the next one is under way
    given: { persistence: [{ node: "h:9001", aof_enabled: 1, aof_rewrite_status: err, aof_rewriting: 1 }] }
    expect: []
  - name: no AOF, or a good one
    given:
      persistence:
        - { node: "h:9001", aof_enabled: 0, aof_rewrite_status: err }
        - { node: "h:9002", aof_enabled: 1, aof_rewrite_status: ok }
    expect: []
  - name: stated in pasted text or a log (aof-rewrite-failed)
    given:
      reported_fault:
        - { node: "h:1", kind: aof-rewrite-failed, text: x }
        - { node: "h:9", kind: other, text: x }
    expect: [{ case: reported, node: "h:1" }]
  - name: of two disks, that of the failing node is quoted
    given:
      persistence: [{ node: "h:2", aof_enabled: 1, aof_rewrite_status: err }]
      disk: [{ node: "h:1", path: /1 }, { node: "h:2", path: /2 }]
    expect: [{ folder: /2 }]
  - name: the first rewrite after CONFIG SET appendonly yes keeps failing
    given:
      persistence: [{ node: "h:1", aof_enabled: 1, aof_rewrite_status: err, aof_base_bytes: 0 }]
      info: [{ node: "h:1", field: aof_rewrite_scheduled, value: "1" }]
    expect: [{ case: first }]
