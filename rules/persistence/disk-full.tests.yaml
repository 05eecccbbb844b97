tests:
  - name: an append that was cut short, on a disk without room
    given:
      node: [{ node: "h:9001", role: master, state: answered }]
      persistence: [{ node: "h:9001", aof_enabled: 1, aof_write_status: err }]
      disk: [{ node: "h:9001", path: /data, free_bytes: 0 }]
    expect: [{ node: "h:9001", folder: /data, what: full }]
  - name: no room for a second RDB
    given:
      log_event: [{ node: "h:1", file: /l, kind: disk-full, text: No space left on device, since_start: 1 }]
      persistence: [{ node: "h:1", save_status: err }]
      node: [{ node: "h:1", role: master }]
      disk: [{ node: "h:1", path: /d, free_bytes: 4000000 }]
    expect: [{ node: "h:1", folder: /d, used_by: unknown }]
  - name: somebody's core file, and a log that was deleted and is still written
    given:
      disk:
        - { node: "h:1", path: /d, total_bytes: 900, free_bytes: 0, free_inodes: 0, largest_file: /d/core,
            largest_bytes: 800 }
        - { node: "h:2", path: /d, total_bytes: 900, free_bytes: 0, free_inodes: 0, largest_file: /d/log,
            largest_bytes: 300, largest_holder: shipper }
      node: [{ node: "h:1" }, { node: "h:2" }]
    expect: [{ node: "h:1", used_by: large_file }, { node: "h:2", used_by: deleted_file }]
  - name: room enough, and no inodes
    given:
      disk: [{ node: "h:1", path: /d, free_bytes: 4000000, free_inodes: 0 }]
      node: [{ node: "h:1", role: master }]
    expect: [{ node: "h:1", what: no_inodes }]
  - name: it has saved since
    given:
      log_event: [{ node: "h:1", file: /l, kind: disk-full, text: No space left on device, since_start: 1 }]
      persistence: [{ node: "h:1", save_status: ok }]
      node: [{ node: "h:1", role: master }]
    expect: []
  - name: stated in pasted text or a log (disk-full)
    given:
      reported_fault:
        - { node: "h:1", kind: disk-full, text: x }
        - { node: "h:9", kind: other, text: x }
    expect: [{ case: reported, node: "h:1" }]
  - name: the log of one node reports a full disk; the other had one before its last start, and a third still saves
    given:
      node: [{ node: "h:1", state: answered }, { node: "h:2", state: answered }, { node: "h:3", state: answered }]
      persistence: [{ node: "h:1", save_status: err }, { node: "h:2", save_status: err }]
      disk: [{ node: "h:3", free_bytes: 4096 }]
      log_event: [{ node: "h:1", kind: disk-full, since_start: 1 }, { node: "h:2", kind: disk-full, since_start: 0 }]
      config:
        - { node: "h:1", name: bind, value: 10.0.0.1, origin: live }
        - { node: "h:1", name: dir, value: ./, origin: /r.conf }
        - { node: "h:1", name: dir, value: /data/1, origin: live }
        - { node: "h:2", name: dir, value: /data/2, origin: live }
    expect: [{ node: "h:1", folder: /data/1 }]
  - name: aborted saves fill one disk; on the other are only the dump and the file of a running save
    given:
      node: [{ node: "h:1", state: refused }, { node: "i:1", state: refused }]
      disk: [{ node: "h:1", total_bytes: 900, free_bytes: 0 }, { node: "i:1", total_bytes: 900, free_bytes: 0 }]
      data_file:
        - { node: "h:1", kind: temp, bytes: 400, age_seconds: 9000 }
        - { node: "i:1", kind: temp, bytes: 400, age_seconds: 5 }
        - { node: "i:1", kind: rdb, bytes: 400, age_seconds: 9000 }
    expect: [{ node: "h:1", used_by: temp_files }, { node: "i:1", used_by: unknown }]
  - name: a running and a stopped server
    given:
      disk: [{ node: a, path: /d, free_inodes: 0 }, { node: b, path: /d, free_inodes: 0 }]
      node: [{ node: a, state: answered }, { node: b, state: refused }]
    expect: [{ node: a, stopped: 0 }, { node: b, stopped: 1 }]
  - name: a cache without persistence has no inodes left
    given:
      node: [{ node: "h:1", state: answered, cluster_enabled: 0 }]
      server_status: [{ node: "h:1", persists: 0 }]
      disk: [{ node: "h:1", path: /d, free_inodes: 0 }]
    expect: [{ case: cache, severity: null }]
