tests:
  - name: a library works without the setting that it may not read
    given:
      traffic_error: [{ client: c, node: h, command: CONFIG GET, code: NOPERM, count: 12, last_frame: 9, optional: 1 }]
      traffic_command: [{ client: c, node: h, command: CONFIG GET, calls: 12, last_frame: 9 }]
    expect: []
  - name: a status that isn't ok
    given: { anomaly: [{ node: "h:1", name: some_new_status, source: "h:1 INFO x", text: "some_new_status:err" }] }
    expect: [{ node: "h:1", name: some_new_status }]
  - name: a replica that its master rejects
    given:
      anomaly: [{ node: "h:2", name: master_link_status, source: h:2 INFO replication,
          text: "master_link_status:down" }]
    expect: [{ node: "h:2", severity: warning }]
  - name: every MGET of a short capture fails
    given:
      traffic_error:
        - { client: c, node: "h:1", command: MGET, code: TRYAGAIN, count: 20, first_frame: 2, last_frame: 41 }
      traffic_command: [{ client: c, node: "h:1", command: MGET, calls: 20, last_frame: 40 }]
    expect: [{ name: TRYAGAIN, case: capture }]
  - name: later calls succeed
    given:
      traffic_error: [{ client: c, node: "h:1", command: MGET, code: TRYAGAIN, count: 20, last_frame: 41 }]
      traffic_command: [{ client: c, node: "h:1", command: MGET, calls: 25, last_frame: 50 }]
    expect: []
  - name: a few errors, a small share of errors, and what libraries try when they connect
    given:
      traffic_error:
        - { client: c, node: "h:1", command: MGET, code: TRYAGAIN, count: 3, last_frame: 99 }
        - { client: c, node: "h:1", command: GET, code: WRONGTYPE, count: 20, last_frame: 99 }
        - { client: c, node: "h:1", command: EVALSHA, code: NOSCRIPT, count: 20, last_frame: 99 }
        - { client: c, node: "h:1", command: HELLO, code: ERR, count: 20, last_frame: 99 }
      traffic_command:
        - { client: c, node: "h:1", command: MGET, calls: 3, last_frame: 98 }
        - { client: c, node: "h:1", command: GET, calls: 900, last_frame: 98 }
        - { client: c, node: "h:1", command: EVALSHA, calls: 20, last_frame: 98 }
        - { client: c, node: "h:1", command: HELLO, calls: 20, last_frame: 98 }
        - { client: c, node: "h:2", command: GET, calls: 5, last_frame: 98 }
        - { client: d, node: "h:1", command: GET, calls: 5, last_frame: 98 }
    expect: []
  - name: warnings of a pasted log
    given:
      run: [{ kind: pasted }]
      node: [{ node: a, origin: pasted, state: answered }, { node: x, origin: observed, state: answered }]
      log_warning:
        - { node: a, kind: crash, topic: crash, is_over: 0, count: 2, first_at: "1", last_at: "3" }
        - { node: b, kind: other, is_over: 0, count: 1, first_at: "2", last_at: "2" }
        - { node: c, kind: sync-failed, topic: sync, is_over: 1, count: 9 }
    expect:
      - { node: a, case: logged, times: often, severity: null, examined: null }
      - { node: b, times: once }
      - { node: c, case: past, times: undated }
  - name: of servers that were examined, only what they can't be asked
    given:
      run: [{ kind: live }]
      node:
        - { node: a, origin: observed, state: answered, uptime_seconds: 60 }
        - { node: b, origin: observed, state: refused }
        - { node: c, origin: predicted, state: answered }
      log_warning:
        - { node: a, form: fresh, kind: other, is_over: 0, age_seconds: 5, last_at: "3" }
        - { node: a, form: before its start, kind: other, is_over: 0, age_seconds: 90 }
        - { node: a, form: link, kind: sync-failed, topic: sync, is_over: 0, age_seconds: 5 }
        - { node: a, form: machine, kind: overcommit-warning, is_over: 0, age_seconds: 5 }
        - { node: a, form: over, kind: save-failed, is_over: 1, age_seconds: 5 }
        - { node: b, form: down, kind: crash, topic: crash, is_over: 0, age_seconds: 9000, last_at: "2" }
        - { node: c, form: files, kind: other, is_over: 0, age_seconds: 9000, last_at: "1" }
    expect: [{ form: fresh, severity: notice, examined: null }, { form: down, examined: b }, { form: files }]
  - name: running Valkey 9.0.3 beside 9.1.0 with availability zones, and Redis 7.2.11 beside 8.8.0
    given:
      run: [{ kind: live }]
      node: [{ node: a, origin: observed, state: answered }, { node: b, origin: observed, state: answered }]
      log_warning:
        - { node: a, form: "Received unknown extension type #", text: Received unknown extension type 8, kind: other,
            is_over: 0, age_seconds: 0 }
        - { node: b, form: "Received unknown extension type #", text: Received unknown extension type 4, kind: other,
            is_over: 0, age_seconds: 0 }
    expect: []
  - name: the pasted log of Valkey 9.0.3 beside 9.1.0 with availability zones
    given:
      run: [{ kind: pasted }]
      log_warning:
        - { node: a, form: "Received unknown extension type #", text: Received unknown extension type 8, kind: other,
            is_over: 0, count: 69 }
    expect: [{ case: newer_peer }]
  - name: pasted logs with REPLICAOF, one of which continues with a sync
    given:
      run: [{ kind: pasted }]
      log_event:
        - { node: a, kind: told-to-follow, last_at: "1", text: "REPLICAOF 203.0.113.40:7411 enabled" }
        - { node: b, kind: told-to-follow, last_at: "1", text: "REPLICAOF 10.0.0.1:6379 enabled" }
        - { node: b, kind: synced, last_at: "2" }
    expect: [{ case: made_replica, node: a }]
