tests:
  - name: one stopped server has a damaged tail, one logs damage in the middle, and a third is running
    given:
      node:
        - { node: "h:1", state: refused }
        - { node: "h:2", state: answered, uptime_seconds: 0 }
        - { node: "h:3", state: answered }
      config_file: [{ node: "h:1" }, { node: "h:2" }, { node: "h:3" }]
      data_file:
        - { node: "h:1", kind: aof-incr, path: /1/incr.aof, state: corrupt }
        - { node: "h:2", kind: aof-manifest, path: /2/manifest, state: ok }
        - { node: "h:2", kind: rdb, path: /2/dump.rdb, state: corrupt }
        - { node: "h:3", kind: aof-manifest, path: /3/manifest, state: ok }
      log_event:
        - { node: "h:2", kind: aof-corrupt, since_start: 1, text: Bad file format }
        - { node: "h:3", kind: aof-corrupt, since_start: 1, text: Bad file format }
    expect:
      - { node: "h:1", effect: no_start, check_path: /1/incr.aof, text: null }
      - { node: "h:2", path: /2/manifest, problem: not_loaded }
  - name: damage that was repaired before the last start, a file of root, and a truncated tail that is allowed
    given:
      config_file: [{ node: "h:1" }, { node: "h:2" }]
      log_event:
        - { node: "h:1", kind: aof-corrupt, since_start: 0, text: Bad file format }
        - { node: "h:2", kind: aof-corrupt, since_start: 1, text: "can't open the append log file: Permission denied" }
      data_file: [{ node: "h:3", kind: aof, path: /3/a, state: truncated }]
      config: [{ node: "h:3", name: aof-load-truncated, value: "yes" }, { node: "h:3", name: daemonize, value: "no" }]
    expect: []
  - name: a replica can sync again only from a master that has data
    given:
      data_file:
        - { node: a, kind: aof-manifest, path: /a/aof/a.manifest, state: corrupt }
        - { node: b, kind: aof, path: /b.aof, state: corrupt }
      member: [{ node: a, master: m }, { node: b, master: o }]
      node: [{ node: m, state: answered, keys: 9 }, { node: o, state: answered, keys: 0 }]
    expect: [{ node: a, live_master: m, aof_path: /a/aof }, { node: b, live_master: null, aof_path: /b.aof }]
