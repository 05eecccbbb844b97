tests:
  - name: junk at the end, nothing running
    given:
      data_file:
        - { node: "h:9001", kind: aof, path: /d/appendonly.aof, state: corrupt,
            problem: what stands at its end is not a command }
    expect: [{ node: "h:9001", path: /d/appendonly.aof, effect: no_start, check_path: /d/appendonly.aof }]
  - name: a part that the manifest names is missing, under a running node
    given:
      node: [{ node: "h:9001", state: answered }]
      data_file:
        - { node: "h:9001", kind: aof-manifest, path: /d/a/x.manifest, state: ok }
        - { node: "h:9001", kind: aof-incr, path: /d/a/x.1.incr.aof, state: missing }
    expect: [{ path: /d/a/x.1.incr.aof, check_path: /d/a/x.manifest, effect: no_restart }]
  - name: by the log alone
    given:
      config_file: [{ node: "h:9001", file: /c }]
      log_event:
        - { node: "h:9001", file: /l, kind: aof-corrupt, count: 1, since_start: 1,
            text: Bad file format reading the append only file }
      data_file: [{ node: "h:9001", kind: aof, path: /d/appendonly.aof, state: ok }]
    expect: [{ node: "h:9001", path: /d/appendonly.aof }]
  - name: a truncated tail that the server may drop, and one that is just being written
    given:
      node: [{ node: "h:9002", state: answered }]
      data_file:
        - { node: "h:9001", kind: aof, path: /d/1, state: truncated }
        - { node: "h:9002", kind: aof, path: /d/2, state: truncated }
      config: [{ node: "h:9002", name: aof-load-truncated, value: "no", origin: live }]
    expect: []
  - name: intact, or never written
    given:
      data_file:
        - { node: "h:9001", kind: aof, path: /d/1, state: ok }
        - { node: "h:9002", kind: aof, path: /d/2, state: missing }
        - { node: "h:9003", kind: rdb, path: /d/3, state: corrupt }
    expect: []
  - name: stated in pasted text or a log (aof-corrupt)
    given:
      reported_fault:
        - { node: "h:1", kind: aof-corrupt, text: x }
        - { node: "h:9", kind: other, text: x }
    expect: [{ case: reported, node: "h:1" }]
  - name: the AOF is enabled, disabled, possibly enabled, and that of a stopped server
    given:
      config_file:
        - { node: "h:1", complete: 1, deployment: d }
        - { node: "h:2", complete: 1, deployment: d }
        - { node: "h:3", complete: 0, deployment: d }
        - { node: "h:4", complete: 1 }
      config:
        - { node: "h:1", name: appendonly, value: "yes" }
        - { node: "h:2", name: appendonly, value: "no" }
        - { node: "h:2", name: daemonize, value: "yes" }
      data_file:
        - { node: "h:1", kind: aof, state: corrupt }
        - { node: "h:2", kind: aof, state: corrupt }
        - { node: "h:3", kind: aof, state: corrupt }
        - { node: "h:4", kind: aof, state: corrupt }
    expect: [{ node: "h:1" }, { node: "h:3" }, { node: "h:4" }]
  - name: a short write, except after a rewrite, without an AOF, or on Redis 6.2
    given:
      server_log:
        - { node: "h:1", aof_write_failure: Short write while writing to the AOF file }
        - { node: "h:2" }
        - { node: "h:3", aof_write_failure: Short write while writing to the AOF file }
        - { node: "h:4", aof_write_failure: Short write while writing to the AOF file }
      persistence:
        - { node: "h:1", aof_enabled: 1 }
        - { node: "h:2", aof_enabled: 1 }
        - { node: "h:3", aof_enabled: 0 }
        - { node: "h:4", aof_enabled: 1 }
      node:
        - { node: "h:1", version: 7.2.11 }
        - { node: "h:2", version: 7.2.11 }
        - { node: "h:3", version: 7.2.11 }
        - { node: "h:4", version: 6.2.6 }
    expect: [{ case: short_write, node: "h:1" }]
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
  - name: since the failed start, one file was moved away, one was replaced, one is unchanged, and one was not read
    given:
      stopped_server:
        - { node: "h:1", silent_seconds: 60 }
        - { node: "h:2", silent_seconds: 60 }
        - { node: "h:3", silent_seconds: 60 }
        - { node: "h:4", silent_seconds: 60 }
      log_event:
        - { node: "h:1", kind: aof-corrupt, since_start: 1, text: x }
        - { node: "h:2", kind: aof-corrupt, since_start: 1, text: x }
        - { node: "h:3", kind: aof-corrupt, since_start: 1, text: x }
        - { node: "h:4", kind: aof-corrupt, since_start: 1, text: x }
      data_file:
        - { node: "h:1", kind: aof, state: missing }
        - { node: "h:2", kind: aof, state: ok, age_seconds: 5 }
        - { node: "h:3", kind: aof, state: ok, age_seconds: 60 }
        - { node: "h:3", kind: rdb, state: ok, age_seconds: 5 }
    expect: [{ node: "h:3" }, { node: "h:4" }]
  - name: a repaired AOF has lost its end, so its master must not start beside a replica
    given:
      stopped_server: [{ node: "h:1", silent_seconds: 60 }]
      log_event: [{ node: "h:1", kind: aof-corrupt, since_start: 1, text: x }]
      data_file: [{ node: "h:1", kind: aof, state: ok, age_seconds: 5 }]
      copy: [{ node: "h:2", master: "h:1" }]
    expect: [{ node: "h:1" }]
