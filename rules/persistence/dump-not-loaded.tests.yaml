tests:
  - name: a backup was copied into the directory
    given:
      node: [{ node: "h:1", role: master, keys: 0, uptime_seconds: 8 }]
      persistence: [{ node: "h:1", aof_enabled: 1, aof_base_bytes: 88 }]
      data_file: [{ node: "h:1", kind: rdb, path: /d/dump.rdb, bytes: 209000, age_seconds: 8, state: ok }]
    expect: [{ node: "h:1", keys: 0, path: /d/dump.rdb, bytes: 209000 }]
  - name: dir ./ in the file, and a start from another directory
    given:
      node: [{ node: "h:1", role: master, keys: 3, uptime_seconds: 8 }]
      persistence: [{ node: "h:1", aof_enabled: 0, loaded_keys: 0 }]
      config: [{ node: "h:1", name: dir, value: /home/me, origin: live }]
      data_file:
        - { node: "h:1", kind: rdb, path: /home/me/dump.rdb, state: missing }
        - { node: "h:1", kind: other-rdb, path: /srv/redis/dump.rdb, bytes: 209000, age_seconds: 80, state: ok }
    expect: [{ node: "h:1", file_dir: /srv/redis/, file_name: dump.rdb, why: relative_dir }]
  - name: a copy lies beside the file that it loaded, or another server's file beside an empty one
    given:
      node:
        - { node: "h:1", role: master, keys: 900, uptime_seconds: 8 }
        - { node: "h:2", role: master, keys: 0, uptime_seconds: 8 }
      persistence: [{ node: "h:1", aof_enabled: 0, loaded_keys: 900 }, { node: "h:2", aof_enabled: 0, loaded_keys: 0 }]
      data_file:
        - { node: "h:1", kind: rdb, path: /d/dump.rdb, bytes: 209000, age_seconds: 80, state: ok }
        - { node: "h:1", kind: other-rdb, path: /d/dump-monday.rdb, bytes: 209000, age_seconds: 80000, state: ok }
        - { node: "h:2", kind: other-rdb, path: /d/dump.rdb, bytes: 209000, age_seconds: 80, state: ok }
    expect: []
  - name: the AOF was switched on without the configuration file, and the server restarted
    given:
      node: [{ node: "h:1", role: master, keys: 3, uptime_seconds: 8 }]
      persistence: [{ node: "h:1", aof_enabled: 0 }]
      data_file:
        - { node: "h:1", kind: rdb, path: /d/dump.rdb, bytes: 200, age_seconds: 9000, state: ok }
        - { node: "h:1", kind: aof-incr, path: /d/a/appendonly.aof.1.incr.aof, bytes: 209000, age_seconds: 9,
            state: ok }
    expect: [{ node: "h:1", path: /d/a/appendonly.aof.1.incr.aof, why: aof_off }]
  - name: it was written since the start
    given:
      node: [{ node: "h:1", role: master, keys: 0, uptime_seconds: 800 }]
      persistence: [{ node: "h:1", aof_enabled: 1, aof_base_bytes: 88 }]
      data_file: [{ node: "h:1", kind: rdb, path: /d/dump.rdb, bytes: 209000, age_seconds: 8, state: ok }]
    expect: []
  - name: restarted, and never rewritten its AOF
    given:
      node: [{ node: "h:1", role: master, keys: 9000, uptime_seconds: 8 }]
      persistence: [{ node: "h:1", aof_enabled: 1, aof_base_bytes: 88 }]
      data_file:
        - { node: "h:1", kind: rdb, path: /d/dump.rdb, bytes: 209000, age_seconds: 80, state: ok }
        - { node: "h:1", kind: aof-incr, path: /d/a/x.incr.aof, bytes: 300000, age_seconds: 8, state: ok }
    expect: []
  - name: the AOF held the data
    given:
      node: [{ node: "h:1", role: master, keys: 9000, uptime_seconds: 8 }]
      persistence: [{ node: "h:1", aof_enabled: 1, aof_base_bytes: 300000 }]
      data_file: [{ node: "h:1", kind: rdb, path: /d/dump.rdb, bytes: 209000, age_seconds: 80, state: ok }]
    expect: []
  - name: an empty file, the AOF, another node's file, and a replica
    given:
      node:
        - { node: "h:1", role: master, keys: 0, uptime_seconds: 8 }
        - { node: "h:2", role: replica, keys: 0, uptime_seconds: 8 }
      persistence:
        - { node: "h:1", aof_enabled: 1, aof_base_bytes: 88 }
        - { node: "h:2", aof_enabled: 1, aof_base_bytes: 88 }
      data_file:
        - { node: "h:1", kind: rdb, path: /d/dump.rdb, bytes: 90, age_seconds: 80, state: ok }
        - { node: "h:1", kind: temp, path: /d/temp.rdb, bytes: 209000, age_seconds: 80, state: ok }
        - { node: "h:2", kind: rdb, path: /e/dump.rdb, bytes: 209000, age_seconds: 80, state: ok }
        - { node: "h:3", kind: rdb, path: /f/dump.rdb, bytes: 209000, age_seconds: 80, state: ok }
        - { node: "h:1", kind: rdb, path: /g/dump.rdb, bytes: 209000, age_seconds: 80, state: corrupt }
    expect: []
  - name: the dump is larger than the AOF, which was begun before it on one node, and after it on the other
    given:
      node: [{ node: a, role: master, uptime_seconds: 8 }, { node: b, role: master, uptime_seconds: 8 }]
      persistence: [{ node: a, aof_enabled: 1, aof_base_bytes: 89 }, { node: b, aof_enabled: 1, aof_base_bytes: 89 }]
      data_file:
        - { node: a, kind: rdb, bytes: 21073, keys: 665, age_seconds: 20, created_seconds: 20, state: ok }
        - { node: a, kind: aof-base, age_seconds: 90 }
        - { node: a, kind: aof-incr, bytes: 20275 }
        - { node: b, kind: rdb, bytes: 21073, keys: 665, age_seconds: 20, created_seconds: 20, state: ok }
        - { node: b, kind: aof-base, age_seconds: 8 }
        - { node: b, kind: aof-incr, bytes: 20275 }
    expect: [{ node: b }]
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
  - name: the server saved the file itself, a second after its start
    given:
      node: [{ node: "h:1", role: master, keys: 200, uptime_seconds: 9 }]
      persistence: [{ node: "h:1", aof_enabled: 1, aof_base_bytes: 88 }]
      data_file: [{ node: "h:1", kind: rdb, path: /d/dump.rdb, state: ok, bytes: 9000, age_seconds: 8, has_keys: 1 }]
      command_stat: [{ node: "h:1", command: bgsave, calls: 1 }]
    expect: []
