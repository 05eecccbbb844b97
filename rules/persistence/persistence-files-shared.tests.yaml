tests:
  - name: one directory for two
    given:
      data_file:
        - { node: "h:9001", kind: rdb, path: /d/dump.rdb, real_path: /d/dump.rdb, state: missing }
        - { node: "h:9002", kind: rdb, path: /link/dump.rdb, real_path: /d/dump.rdb, state: missing }
    expect: [{ node: "h:9001", other: "h:9002", real_path: /d/dump.rdb }]
  - name: directories of their own
    given:
      data_file:
        - { node: "h:9001", kind: rdb, path: /d/1/dump.rdb, real_path: /d/1/dump.rdb, state: ok }
        - { node: "h:9002", kind: rdb, path: /d/2/dump.rdb, real_path: /d/2/dump.rdb, state: ok }
    expect: []
  - name: one path on two hosts
    given:
      data_file:
        - { node: "g:7000", kind: rdb, path: /d/dump.rdb, real_path: /d/dump.rdb, state: missing }
        - { node: "h:7000", kind: rdb, path: /d/dump.rdb, real_path: /d/dump.rdb, state: missing }
      config_file: [{ node: "g:7000", file: /c/g, host: g }, { node: "h:7000", file: /c/h, host: h }]
    expect: []
  - name: the scan shows two hosts
    given:
      data_file:
        - { node: "g:7000", kind: rdb, path: /d/dump.rdb, real_path: /d/dump.rdb, state: missing }
        - { node: "h:7000", kind: rdb, path: /d/dump.rdb, real_path: /d/dump.rdb, state: missing }
      host_process: [{ node: "g:7000", machine: db1 }, { node: "h:7000", machine: db2 }]
    expect: []
  - name: one volume for two containers, and another that two deployments use in turn
    given:
      config_file:
        - { node: "a:1", host: a, in_container: 1, deployment: one }
        - { node: "b:1", host: b, in_container: 1, deployment: one }
        - { node: "c:1", host: c, in_container: 1, deployment: two }
      data_file:
        - { node: "a:1", kind: rdb, real_path: v }
        - { node: "b:1", kind: rdb, real_path: v }
        - { node: "b:1", kind: aof, real_path: w }
        - { node: "c:1", kind: aof, real_path: w }
    expect: [{ real_path: v }]
  - name: files next to each other, and nothing says where they are started
    given:
      config_file: [{ node: "h:1", folder: /, folder_assumed: 1 }, { node: "h:2", folder: /, folder_assumed: 1 }]
      data_file: [{ node: "h:1", kind: rdb, real_path: /d }, { node: "h:2", kind: rdb, real_path: /d }]
    expect: [{ assumption: same_directory }]
  - name: a dump that nobody saves, one that was written all the same, two that one node saves, and an AOF
    given:
      config:
        - { node: b, name: save, value: "" }
        - { node: b, name: save, value: "60 1", shadowed: 1 }
        - { node: b, name: port, value: "1" }
        - { node: c, name: save, value: "" }
        - { node: d, name: save, value: "60 1" }
      data_file:
        - { node: b, kind: rdb, real_path: /0, state: missing }
        - { node: c, kind: rdb, real_path: /0, state: missing }
        - { node: b, kind: rdb, real_path: /1, state: ok }
        - { node: c, kind: rdb, real_path: /1, state: ok }
        - { node: a, kind: rdb, real_path: /2, state: missing }
        - { node: b, kind: rdb, real_path: /2, state: missing }
        - { node: c, kind: rdb, real_path: /3, state: missing }
        - { node: d, kind: rdb, real_path: /3, state: missing }
        - { node: b, kind: aof, real_path: /4, state: missing }
        - { node: c, kind: aof, real_path: /4, state: missing }
    expect: [{ real_path: /0, case: unsaved }, { case: null }, { case: null }, { case: null }, { case: null }]
  - name: a setting is known only at startup
    given:
      config_file: [{ node: a, deployment: d, complete: 0 }, { node: b, deployment: d, complete: 1 }]
      data_file: [{ node: a, kind: rdb, real_path: /d }, { node: b, kind: rdb, real_path: /d }]
    expect: []
  - name: both servers restart from an AOF of their own
    given:
      data_file:
        - { node: "h:1", kind: rdb, path: /d/dump.rdb, real_path: /d/dump.rdb, state: ok }
        - { node: "h:2", kind: rdb, path: /d/dump.rdb, real_path: /d/dump.rdb, state: ok }
      config: [{ node: "h:1", name: appendonly, value: "yes" }, { node: "h:2", name: appendonly, value: "yes" }]
    expect: [{ case: unloaded }]
  - name: three servers write one RDB file
    given:
      data_file:
        - { node: "h:1", kind: rdb, path: /d/dump.rdb, real_path: /d/dump.rdb, state: ok }
        - { node: "h:2", kind: rdb, path: /d/dump.rdb, real_path: /d/dump.rdb, state: ok }
        - { node: "h:3", kind: rdb, path: /d/dump.rdb, real_path: /d/dump.rdb, state: ok }
    expect: [{ case: several, nodes: 3 }]
  - name: two servers are bound to different addresses of one host
    given:
      data_file:
        - { node: "a:1", kind: rdb, path: dump.rdb, real_path: /data/dump.rdb }
        - { node: "b:1", kind: rdb, path: dump.rdb, real_path: /data/dump.rdb }
      config_file: [{ node: "a:1", host: a }, { node: "b:1", host: b }]
      host_process: [{ node: "a:1", machine: db1 }, { node: "b:1", machine: db1 }]
    expect: [{ node: "a:1", other: "b:1" }]
  - name: without host access, equal paths on one host, on another host, and in containers
    given:
      server_status:
        - { node: "h:1", saves_rdb: 1 }
        - { node: "h:2", saves_rdb: 1 }
        - { node: "i:1", saves_rdb: 1 }
        - { node: "j:1", saves_rdb: 1 }
        - { node: "j:2", saves_rdb: 1 }
      persistence:
        - { node: "h:1", aof_enabled: 0 }
        - { node: "h:2", aof_enabled: 0 }
        - { node: "i:1", aof_enabled: 0 }
        - { node: "j:1", aof_enabled: 0 }
        - { node: "j:2", aof_enabled: 0 }
      node:
        - { node: "h:1", host: h, forwarded: 0 }
        - { node: "h:2", host: h, forwarded: 0 }
        - { node: "i:1", host: i, forwarded: 0 }
        - { node: "j:1", host: j, forwarded: 0 }
        - { node: "j:2", host: j, forwarded: 0 }
      config:
        - { node: "h:1", name: dir, value: /srv, origin: live }
        - { node: "h:1", name: dbfilename, value: dump.rdb, origin: live }
        - { node: "h:2", name: dir, value: /srv, origin: live }
        - { node: "h:2", name: dbfilename, value: dump.rdb, origin: live }
        - { node: "i:1", name: dir, value: /srv, origin: live }
        - { node: "i:1", name: dbfilename, value: dump.rdb, origin: live }
        - { node: "j:1", name: dir, value: /data, origin: live }
        - { node: "j:1", name: dbfilename, value: dump.rdb, origin: live }
        - { node: "j:2", name: dir, value: /data, origin: live }
        - { node: "j:2", name: dbfilename, value: dump.rdb, origin: live }
    expect: [{ case: by_settings, node: "h:1", other: "h:2", path: /srv/dump.rdb }]
