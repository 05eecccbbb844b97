tests:
  - name: a hundred errors since a recent start
    given:
      counter: [{ node: "h:4", name: errorstat_READONLY, total: 100, trend: recent }]
      node: [{ node: "h:4", role: replica, uptime_seconds: 300 }]
    expect: [{ node: "h:4", count: 100, case: cluster }]
  - name: a few errors during a failover, past errors, or another error
    given:
      counter:
        - { node: "h:4", name: errorstat_READONLY, total: 4, trend: recent }
        - { node: "h:5", name: errorstat_READONLY, total: 400, trend: past }
        - { node: "h:5", name: errorstat_MOVED, total: 400, trend: growing }
      node: [{ node: "h:4", role: replica, uptime_seconds: 60 }, { node: "h:5", role: replica, uptime_seconds: 900000 }]
    expect: []
  - name: the address of the old master stands in the settings
    given:
      error_stat: [{ node: "h:1", error: READONLY, count: 214 }]
      rate: [{ node: "h:1", name: errorstat_READONLY, difference: 12, per_second: 6, window_ms: 2050 }]
      member: [{ id: aa, node: "h:1", role: replica, master: "h:2" }]
      sentinel_master: [{ node: "h:26379", name: main, master: "h:2" }]
      client: [{ node: "h:1", host: app, kind: normal, flags: "N" }]
    expect:
      - { case: replication, node: "h:1", count: 214, master: "h:2", sentinel: "h:26379", name: main, client_host: app }
  - name: promoted by hand, without telling the Sentinels
    given:
      error_stat: [{ node: "h:1", error: READONLY, count: 214 }]
      rate: [{ node: "h:1", name: errorstat_READONLY, difference: 12, per_second: 6, window_ms: 2050 }]
      member: [{ id: aa, node: "h:1", role: replica, master: "h:2" }]
      sentinel_master: [{ node: "h:26379", name: main, master: "h:2" }]
      log_event: [{ node: "h:1", file: "/l", kind: told-to-lead, count: 1, age_seconds: 40, text: MASTER MODE enabled }]
    expect: [{ node: "h:1", promoted: "h:1", how: reverted }]
  - name: an old master
    given:
      traffic_error: [{ client: 10.0.0.9, node: "h:1", command: SET, code: READONLY, count: 3, first_frame: 5 }]
    expect: [{ case: capture, client: 10.0.0.9, node: "h:1", count: 3, commands: SET }]
  - name: over since the failover
    given:
      error_stat: [{ node: "h:1", error: READONLY, count: 214 }]
      rate: [{ node: "h:1", name: errorstat_READONLY, difference: 0, per_second: 0, window_ms: 2050 }]
      member: [{ id: aa, node: "h:1", role: replica, master: "h:2" }]
    expect: []
  - name: it is the master again
    given:
      error_stat: [{ node: "h:1", error: READONLY, count: 214 }]
      rate: [{ node: "h:1", name: errorstat_READONLY, difference: 12, per_second: 6, window_ms: 2050 }]
      member: [{ id: aa, node: "h:1", role: master }]
    expect: []
  - name: it goes to the new master
    given:
      traffic_error:
        - { client: 10.0.0.9, node: "h:1", command: SET, code: READONLY, count: 3, seconds: 1.9, first_frame: 5,
            last_frame: 9 }
      traffic_command:
        - { client: 10.0.0.9, node: "h:2", command: SET, writes: 1, replies: 5, errors: 4, last_frame: 10 }
    expect: []
  - name: not for long
    given:
      traffic_error:
        - { client: 10.0.0.9, node: "h:1", command: SET, code: READONLY, count: 3, seconds: 2.0, first_frame: 5,
            last_frame: 9 }
      traffic_command:
        - { client: 10.0.0.9, node: "h:2", command: SET, writes: 1, replies: 5, errors: 0, last_frame: 10 }
    expect: [{ count: 3 }]
  - name: "the client finds no new master: it only reads elsewhere, is refused there too, or wrote there before"
    given:
      traffic_error: [{ client: c, node: "h:1", command: SET, code: READONLY, count: 3, seconds: 0.1, last_frame: 9 }]
      traffic_command:
        - { client: d, node: "h:2", writes: 1, replies: 5, errors: 0, last_frame: 10 }
        - { client: c, node: "h:1", writes: 1, replies: 5, errors: 0, last_frame: 10 }
        - { client: c, node: "h:2", writes: 0, replies: 5, errors: 0, last_frame: 10 }
        - { client: c, node: "h:3", writes: 1, replies: 5, errors: 5, last_frame: 10 }
        - { client: c, node: "h:4", writes: 1, replies: 5, errors: 0, last_frame: 9 }
    expect: [{ count: 3 }]
  - name: only the first client wrote there successfully before it was refused
    given:
      traffic_error:
        - { client: c, node: "h:1", command: SET, code: READONLY, seconds: 9, first_frame: 50, last_frame: 90 }
        - { client: d, node: "h:1", command: SET, code: READONLY, seconds: 9, first_frame: 50, last_frame: 90 }
        - { client: "e", node: "h:1", command: SET, code: READONLY, seconds: 9, first_frame: 50, last_frame: 60 }
        - { client: f, node: "h:1", command: SET, code: READONLY, seconds: 9, first_frame: 2, last_frame: 90 }
      traffic_command:
        - { client: c, node: "h:1", command: SET, replies: 20, errors: 10, first_frame: 1, last_frame: 90 }
        - { client: d, node: "h:1", command: SET, replies: 10, errors: 10, first_frame: 1, last_frame: 90 }
        - { client: d, node: "h:2", command: SET, replies: 10, errors: 0, first_frame: 1, last_frame: 40 }
        - { client: d, node: "h:1", command: GET, replies: 10, errors: 0, first_frame: 1, last_frame: 40 }
        - { client: "e", node: "h:1", command: SET, replies: 20, errors: 10, first_frame: 1, last_frame: 90 }
        - { client: f, node: "h:1", command: SET, replies: 20, errors: 10, first_frame: 1, last_frame: 90 }
    expect: [{ client: c, why: demoted }, { client: d, why: "" }, { client: "e", why: "" }, { client: f, why: "" }]
  - name: the writer is named among Sentinels, health checks and this scan; another replica had errors only in the past
    given:
      error_stat: [{ node: "h:1", error: READONLY, count: 214 }, { node: "h:1", error: WRONGTYPE, count: 5 },
        { node: "h:3", error: READONLY, count: 90 }]
      rate:
        - { node: "h:1", name: errorstat_READONLY, difference: 12 }
        - { node: "h:3", name: errorstat_ERR, difference: 4 }
      member: [{ node: "h:0", role: replica, master: "h:8" }, { node: "h:1", role: replica, master: "h:2" },
        { node: "h:3", role: replica, master: "h:2" }]
      node: [{ node: "h:0" }, { node: "h:2" }]
      replica_link: [{ node: "h:1", status: down }, { node: "h:3", status: up }]
      sentinel_master: [{ node: "s:1", name: cache, master: "h:8" }, { node: "s:1", name: main, master: "h:2" }]
      log_event:
        - { node: "h:3", kind: told-to-lead, age_seconds: 40 }
        - { node: "h:1", kind: told-to-lead, age_seconds: 9000 }
        - { node: "h:1", kind: ready, age_seconds: 40 }
      client:
        - { node: "h:1", host: web, kind: normal, command: set }
        - { node: "h:3", host: app, kind: normal, command: set }
        - { node: "h:1", host: db, kind: replica }
        - { node: "h:1", host: s, kind: normal, sentinel: s1 }
        - { node: "h:1", host: ops, kind: normal, own: 1 }
        - { node: "h:1", host: lb, kind: normal, command: ping }
    expect: [{ node: "h:1", master: "h:2", name: main, how: stale, client_host: web, working: null }]
  - name: one write is rejected during a failover, long before the capture ends
    given:
      traffic_error: [{ client: c, node: "h:1", command: SET, code: READONLY, count: 1, last_at: "2027-01-04T10:00Z" }]
      capture_quality: [{ last_at: "2027-01-04T10:01Z" }]
    expect: [{ case: capture, severity: notice }]
