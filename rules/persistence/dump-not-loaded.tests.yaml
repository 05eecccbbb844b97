tests:
  - name: backups were copied to two nodes, of which one has an empty AOF and one none; a third has a large AOF
    given:
      node: [{ node: "h:1", role: master, uptime_seconds: 8 }, { node: "h:2", role: master, uptime_seconds: 8 }]
      persistence:
        - { node: "h:1", aof_enabled: 1, aof_base_bytes: 88 }
        - { node: "h:2", aof_enabled: 1, aof_base_bytes: 0 }
      data_file:
        - { node: "h:1", kind: rdb, path: /1/dump.rdb, bytes: 209000, age_seconds: 80, state: ok }
        - { node: "h:1", kind: aof-manifest, state: ok }
        - { node: "h:2", kind: rdb, path: /2/dump.rdb, bytes: 209000, age_seconds: 80, state: ok }
        - { node: "h:2", kind: aof-manifest, state: missing }
        - { node: "h:3", kind: aof-incr, bytes: 900000, state: ok }
    expect: [{ node: "h:1", why: aof_empty }, { node: "h:2", why: aof_missing }]
  - name: dbfilename was changed, and the file is in the directory that the server uses
    given:
      node: [{ node: "h:1", role: master, uptime_seconds: 8 }]
      persistence: [{ node: "h:1", aof_enabled: 0, loaded_keys: 0 }]
      config:
        - { node: "h:1", name: dbfilename, value: redis.rdb, origin: live }
        - { node: "h:1", name: dir, value: /1, origin: live }
        - { node: "h:1", name: dir, value: ./, origin: /r.conf }
        - { node: "h:2", name: dir, value: /2, origin: live }
      data_file: [{ node: "h:1", kind: other-rdb, path: /1/dump.rdb, bytes: 209000, age_seconds: 80, state: ok }]
    expect: [{ why: dbfilename }]
  - name: the AOF was given up long ago; only its manifest and another node's dump are missing
    given:
      node: [{ node: "h:1", role: master, uptime_seconds: 8 }]
      persistence: [{ node: "h:1", aof_enabled: 0 }]
      data_file:
        - { node: "h:1", kind: rdb, bytes: 200000, age_seconds: 9, state: ok }
        - { node: "h:1", kind: aof, bytes: 209000, age_seconds: 900000, state: ok }
        - { node: "h:1", kind: aof-manifest, state: missing }
        - { node: "h:2", kind: rdb, state: missing }
    expect: []
  - name: in a pasted log
    given: { reported_fault: [{ node: a, kind: aof-created, peer: m }, { node: b, kind: exits }] }
    expect: [{ node: a }]
