tests:
  - name: the replicas are in its configuration file, so there was a master once
    given:
      node: [{ node: "s:1", state: answered, uptime_seconds: 60 }, { node: "h:9", state: refused }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:9", down: 1, replicas: 2, ok_reply_age_ms: 59800 }]
    expect: []
  - name: not down yet
    given:
      node: [{ node: "s:1", state: answered, uptime_seconds: 2 }, { node: "h:9", state: refused }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:9", down: 0, replicas: 0, ok_reply_age_ms: 1800 }]
    expect: []
  - name: only the Sentinel that has the wrong address is named
    given:
      node:
        - { node: "s:1", state: answered, uptime_seconds: 60 }
        - { node: "s:2", state: answered, uptime_seconds: 900 }
        - { node: "h:9", state: refused }
        - { node: "h:8", state: refused }
        - { node: "h:1", state: answered }
      sentinel_master:
        - { node: "s:1", name: main, master: "h:9", down: 1, replicas: 0, ok_reply_age_ms: 59800 }
        - { node: "s:2", name: main, master: "h:1", down: 1, replicas: 0, ok_reply_age_ms: 59800 }
        - { node: "s:2", name: cache, master: "h:8", down: 1, replicas: 0, ok_reply_age_ms: 59800 }
    expect: [{ node: "s:1", name: main, master: "h:9", state: refused, quorum: 2 }]
  - name: in files, the published port of the master's container
    given: { sentinel_monitor: [{ node: "s:1", obstacle: another port }, { node: "s:2" }] }
    expect: [{ case: in_files, node: "s:1" }]
