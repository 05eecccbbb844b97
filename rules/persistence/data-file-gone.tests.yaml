tests:
  - name: the directory was deleted
    given:
      data_file: [{ node: "h:1", kind: aof-manifest, path: /d/a.manifest, state: missing }]
      node: [{ node: "h:1", state: answered, version_num: 70015, keys: 5 }]
      config: [{ node: "h:1", name: appendonly, value: "yes", origin: live }]
    expect: [{ node: "h:1", path: /d/a.manifest, keys: 5 }]
  - name: no append-only file is wanted
    given:
      data_file: [{ node: "h:1", kind: aof-manifest, path: /d/a.manifest, state: missing }]
      node: [{ node: "h:1", state: answered, version_num: 70015 }]
      config: [{ node: "h:1", name: appendonly, value: "no", origin: live }]
    expect: []
  - name: the manifest came with 7.0
    given:
      data_file:
        - { node: "h:1", kind: aof-manifest, path: /d/a.manifest, state: missing }
        - { node: "h:1", kind: aof, path: /d/a, state: ok }
      node: [{ node: "h:1", state: answered, version_num: 60214 }]
      config: [{ node: "h:1", name: appendonly, value: "yes", origin: live }]
    expect: []
  - name: a rewrite is about to create the file
    given:
      data_file:
        - { node: "h:1", kind: aof-manifest, path: /d/a.manifest, state: missing }
        - { node: "h:2", kind: aof-manifest, path: /d/a.manifest, state: missing }
        - { node: "h:3", kind: aof-manifest, path: /d/a.manifest, state: missing }
      node:
        - { node: "h:1", state: answered, version_num: 70015 }
        - { node: "h:2", state: answered, version_num: 70015 }
        - { node: "h:3", state: answered, version_num: 70015 }
      config:
        - { node: "h:1", name: appendonly, value: "yes", origin: live }
        - { node: "h:2", name: appendonly, value: "yes", origin: live }
        - { node: "h:3", name: appendonly, value: "yes", origin: live }
      info:
        - { node: "h:1", field: aof_rewrite_in_progress, value: "1" }
        - { node: "h:2", field: aof_rewrite_scheduled, value: "1" }
        - { node: "h:3", field: aof_rewrite_in_progress, value: "0" }
        - { node: "h:3", field: aof_enabled, value: "1" }
    expect: [{ node: "h:3" }]
  - name: one server was never started, and in the other the AOF was switched off at run time
    given:
      data_file: [{ node: "h:1", kind: aof, state: missing }, { node: "h:2", kind: aof, state: missing }]
      node: [{ node: "h:1", state: answered, uptime_seconds: 0 }, { node: "h:2", state: answered, uptime_seconds: 90 }]
      config:
        - { node: "h:1", name: appendonly, value: "yes", origin: live }
        - { node: "h:2", name: appendonly, value: "yes", origin: /r.conf }
        - { node: "h:2", name: appendonly, value: "no", origin: live }
        - { node: "h:2", name: daemonize, value: "yes", origin: live }
    expect: []
  - name: a replica can get its data again
    given:
      data_file: [{ node: "h:1", kind: aof-manifest, path: /d/a.manifest, state: missing }]
      node: [{ node: "h:1", state: answered, role: replica, version_num: 70015, keys: 5 }]
      config: [{ node: "h:1", name: appendonly, value: "yes", origin: live }]
    expect: [{ case: replica }]
