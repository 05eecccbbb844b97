tests:
  - name: the last RDB file would fit again, would not fit, and the disk is full before the first save
    given:
      disk:
        - { node: a, free_bytes: 27000000 }
        - { node: b, free_bytes: 2000000, kind: tmpfs }
        - { node: c, free_bytes: 108544 }
      memory:
        - { node: a, used_bytes: 66000000 }
        - { node: b, used_bytes: 66000000 }
        - { node: c, used_bytes: 66000000 }
      data_file:
        - { node: a, kind: rdb, bytes: 2437956 }
        - { node: a, kind: other-rdb, bytes: 90000000 }
        - { node: b, kind: rdb, bytes: 2437956 }
    expect: [{ node: a, case: null }, { node: b, case: too_small }, { node: c, case: too_small }]
  - name: room for one more copy, beside another node's data
    given:
      disk: [{ node: a, free_bytes: 1500, total_bytes: 9000 }]
      memory: [{ node: a, used_bytes: 1000 }, { node: b, used_bytes: 9999999 }]
    expect: []
  - name: of three caches, only the one with disk-based replication would write an RDB file as a master
    given:
      disk: [{ node: a, free_bytes: 100 }, { node: b, free_bytes: 100 }, { node: c, free_bytes: 100 }]
      memory: [{ node: a, used_bytes: 900 }, { node: b, used_bytes: 900 }, { node: c, used_bytes: 900 }]
      server_status: [{ node: a, persists: 0 }, { node: b, persists: 0 }, { node: c, persists: 0 }]
      replica_link: [{ node: b, master: m }, { node: c, master: m }]
      config:
        - { node: a, origin: live, name: repl-diskless-sync, value: "no" }
        - { node: b, origin: live, name: repl-diskless-sync, value: "yes" }
        - { node: c, origin: live, name: repl-diskless-sync, value: "no" }
    expect: [{ node: c, case: null }]
