tests:
  - name: truncated
    given:
      data_file:
        - { node: "h:9001", kind: rdb, path: /d/dump.rdb, state: corrupt,
            problem: "it does not end as an RDB does: it is truncated" }
      config: [{ node: "h:9001", name: appendonly, value: "no", origin: /c/redis.conf }]
    expect: [{ node: "h:9001", effect: no_start }]
  - name: an empty file of a running node
    given:
      node: [{ node: "h:9001", state: answered }]
      data_file: [{ node: "h:9001", kind: rdb, path: /d/dump.rdb, state: empty }]
    expect: [{ problem: empty, effect: no_restart }]
  - name: by the log of a node that is down
    given:
      config_file: [{ node: "h:9001", file: /c }]
      log_event:
        - { node: "h:9001", file: /l, kind: rdb-corrupt, count: 1, since_start: 1,
            text: Internal error in RDB reading offset 9 }
    expect: [{ node: "h:9001", log: /l }]
  - name: with an AOF it is not loaded
    given:
      data_file: [{ node: "h:9001", kind: rdb, path: /d/dump.rdb, state: corrupt }]
      config: [{ node: "h:9001", name: appendonly, value: "yes", origin: live }]
    expect: []
  - name: a newer version is another finding, and a node that answers has loaded it
    given:
      node: [{ node: "h:9002", state: answered }]
      config_file: [{ node: "h:9001", file: /c }, { node: "h:9002", file: /d }]
      log_event:
        - { node: "h:9001", file: /l, kind: rdb-corrupt, count: 1, since_start: 1,
            text: "Fatal error loading the DB, Exiting." }
        - { node: "h:9001", file: /l, kind: rdb-version-too-new, count: 1, since_start: 1,
            text: "Can't handle RDB format version 10" }
        - { node: "h:9002", file: /m, kind: rdb-corrupt, count: 1, since_start: 1, text: x }
    expect: []
  - name: stated in pasted text or a log (rdb-corrupt)
    given:
      reported_fault:
        - { node: "h:1", kind: rdb-corrupt, text: x }
        - { node: "h:9", kind: other, text: x }
    expect: [{ case: reported, node: "h:1" }]
  - name: one stopped server has a truncated dump, one logs damage in the middle, and a running one has an AOF
    given:
      node:
        - { node: "h:1", state: refused }
        - { node: "h:2", state: answered, uptime_seconds: 0 }
        - { node: "h:3", state: answered }
      config_file: [{ node: "h:1" }, { node: "h:2" }, { node: "h:3" }]
      config: [{ node: "h:3", name: appendonly, value: "yes" }]
      data_file:
        - { node: "h:1", kind: rdb, path: /1/dump.rdb, state: corrupt }
        - { node: "h:2", kind: rdb, path: /2/dump.rdb, state: ok }
        - { node: "h:2", kind: aof, path: /2/appendonly.aof, state: missing }
        - { node: "h:3", kind: rdb, path: /3/dump.rdb, state: ok }
      log_event:
        - { node: "h:1", file: /1/log, kind: rdb-corrupt, since_start: 1, text: Short read }
        - { node: "h:2", file: /2/old, kind: rdb-version-too-new }
        - { node: "h:2", file: /2/log, kind: rdb-corrupt, since_start: 1, text: Wrong RDB checksum }
    expect:
      - { node: "h:1", effect: no_start, text: Short read }
      - { node: "h:2", path: /2/dump.rdb, problem: not_loaded }
  - name: the dump was replaced before the last start
    given:
      config_file: [{ node: "h:1" }]
      log_event: [{ node: "h:1", kind: rdb-corrupt, since_start: 0, text: Short read }]
    expect: []
  - name: a replica can sync again only from a master that has data
    given:
      data_file: [{ node: a, kind: rdb, path: /a, state: corrupt }, { node: b, kind: rdb, path: /b, state: corrupt }]
      member: [{ node: a, master: m }, { node: b, master: o }]
      node: [{ node: m, state: answered, keys: 9 }, { node: o, state: answered, keys: 0 }]
    expect: [{ node: a, live_master: m }, { node: b, live_master: null }]
  - name: since the failed start, one file was moved away, one was replaced, one is unchanged, and one was not read
    given:
      stopped_server:
        - { node: "h:1", silent_seconds: 60 }
        - { node: "h:2", silent_seconds: 60 }
        - { node: "h:3", silent_seconds: 60 }
        - { node: "h:4", silent_seconds: 60 }
      log_event:
        - { node: "h:1", kind: rdb-corrupt, since_start: 1, text: x }
        - { node: "h:2", kind: rdb-corrupt, since_start: 1, text: x }
        - { node: "h:3", kind: rdb-corrupt, since_start: 1, text: x }
        - { node: "h:4", kind: rdb-corrupt, since_start: 1, text: x }
      data_file:
        - { node: "h:1", kind: rdb, state: missing }
        - { node: "h:2", kind: rdb, state: ok, age_seconds: 5 }
        - { node: "h:3", kind: rdb, state: ok, age_seconds: 60 }
    expect: [{ node: "h:3" }, { node: "h:4" }]
