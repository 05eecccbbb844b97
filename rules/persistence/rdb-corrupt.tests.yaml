tests:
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
