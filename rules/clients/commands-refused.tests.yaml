tests:
  - name: the capture lacks the requests that were refused
    given:
      traffic_error: [{ client: c, node: "h:1", command: (unknown), code: ERR, reason: unknown subcommand, count: 30 }]
    expect: []
  - name: an exporter asks a plain server for CLUSTER INFO
    given:
      rate:
        - { node: "h:1", name: errorstat_ERR, difference: 17, window_ms: 19000 }
        - { node: "h:1", name: "cmdfailed_cluster|info", difference: 16 }
      error_stat: [{ node: "h:1", error: ERR, count: 42 }]
    expect: []
  - name: an application calls a command that does not exist
    given:
      rate: [{ node: "h:1", name: errorstat_ERR, difference: 17, per_second: 1, window_ms: 19000 }]
      error_stat: [{ node: "h:1", error: ERR, count: 42 }]
    expect: [{ node: "h:1", error: ERR }]
  - name: a list is read as a string, and a script failed long ago
    given:
      rate:
        - { node: "h:1", name: errorstat_WRONGTYPE, difference: 40, window_ms: 2000 }
        - { node: "h:1", name: cmdfailed_get, difference: 40 }
      error_stat: [{ node: "h:1", error: WRONGTYPE, count: 900 }]
      command_stat: [{ node: "h:1", command: evalsha, calls: 900, failed: 800, rejected: 0 }]
    expect: [{ node: "h:1", error: WRONGTYPE, now: 40, command: get }]
  - name: an application that comes from a plain server selects a database
    given:
      rate:
        - { node: "h:1", name: errorstat_ERR, difference: 40, window_ms: 2000 }
        - { node: "h:1", name: cmdfailed_select, difference: 39 }
      error_stat: [{ node: "h:1", error: ERR, count: 900 }]
    expect: [{ node: "h:1", asked: SELECT, meaning: no_database }]
  - name: a mistake by hand
    given:
      rate: [{ node: "h:1", name: errorstat_WRONGTYPE, difference: 1, per_second: 0.5, window_ms: 2000 }]
      error_stat: [{ node: "h:1", error: WRONGTYPE, count: 3 }]
    expect: []
  - name: redirections are normal
    given:
      rate: [{ node: "h:1", name: errorstat_MOVED, difference: 40, per_second: 20, window_ms: 2000 }]
      error_stat: [{ node: "h:1", error: MOVED, count: 900 }]
    expect: []
  - name: RQ connects for each job, and Redis 7.0 has no CLIENT SETINFO
    given:
      rate:
        - { node: "h:1", name: errorstat_ERR, difference: 97, window_ms: 2038 }
        - { node: "h:1", name: total_connections_received, difference: 49, window_ms: 2038 }
      error_stat: [{ node: "h:1", error: ERR, count: 552 }]
    expect: []
  - name: a scan without permissions, and GET that is redirected while HGET fails
    given:
      rate:
        - { node: "h:1", name: errorstat_NOPERM, difference: 9, window_ms: 1050 }
        - { node: "h:1", name: "cmdrejected_acl|log", difference: 9 }
        - { node: "h:1", name: errorstat_WRONGTYPE, difference: 12, window_ms: 1050 }
        - { node: "h:1", name: cmdfailed_hget, difference: 12 }
        - { node: "h:1", name: errorstat_MOVED, difference: 10 }
        - { node: "h:1", name: cmdrejected_get, difference: 10 }
      error_stat: [{ node: "h:1", error: NOPERM, count: 90 }, { node: "h:1", error: WRONGTYPE, count: 90 }]
    expect: [{ error: WRONGTYPE, asked: HGET }]
  - name: SELECT in a cluster
    given:
      traffic_error:
        - { client: 10.0.0.9, node: "h:1", command: SELECT, code: ERR, reason: SELECT is not allowed in cluster mode,
            count: 12, first_frame: 5, stream: 1 }
      traffic_command: [{ client: 10.0.0.9, node: "h:1", command: SELECT, calls: 12 }]
    expect:
      - { case: capture, client: 10.0.0.9, command: SELECT, reason: ERR SELECT is not allowed in cluster mode,
          count: 12 }
  - name: few, a small part, one that has a rule of its own, a group that exists
    given:
      traffic_error:
        - { client: 10.0.0.9, node: "h:1", command: SELECT, code: ERR, count: 9, first_frame: 5 }
        - { client: 10.0.0.8, node: "h:1", command: INCR, code: ERR, count: 12, first_frame: 5 }
        - { client: 10.0.0.7, node: "h:1", command: SET, code: OOM, count: 12, first_frame: 5 }
        - { client: 10.0.0.6, node: "h:1", command: XGROUP CREATE, code: BUSYGROUP, count: 12, first_frame: 5 }
      traffic_command:
        - { client: 10.0.0.9, node: "h:1", command: SELECT, calls: 9 }
        - { client: 10.0.0.8, node: "h:1", command: INCR, calls: 50 }
        - { client: 10.0.0.7, node: "h:1", command: SET, calls: 12 }
        - { client: 10.0.0.6, node: "h:1", command: XGROUP CREATE, calls: 12 }
    expect: []
  - name: GET of a list
    given:
      traffic_error:
        - { client: 10.0.0.9, node: "h:1", command: GET, code: WRONGTYPE, count: 3, first_frame: 5, stream: 0 }
    expect: [{ case: wrong_type, client: 10.0.0.9, node: "h:1", command: GET, count: 3 }]
  - name: few, another error
    given:
      traffic_error:
        - { client: 10.0.0.9, node: "h:1", command: GET, code: WRONGTYPE, count: 2, first_frame: 5, stream: 0 }
        - { client: 10.0.0.9, node: "h:1", command: INCR, code: ERR, count: 9, first_frame: 5, stream: 0 }
    expect: []
  - name: a module's command
    given:
      traffic_error:
        - { client: 10.0.0.9, node: "h:1", command: JSON.SET, code: ERR, reason: unknown command, count: 2,
            first_frame: 5 }
        - { client: 10.0.0.9, node: "h:1", command: CLUSTER MYSHARDID, code: ERR, reason: unknown subcommand, count: 1,
            first_frame: 5 }
    expect: [{ case: unknown_command, client: 10.0.0.9, node: "h:1", count: 3 }]
  - name: probes, a typing error, other errors
    given:
      traffic_error:
        - { client: 10.0.0.9, node: "h:1", command: HELLO, code: ERR, reason: unknown command, count: 9,
            first_frame: 5 }
        - { client: 10.0.0.8, node: "h:1", command: "(unknown)", code: ERR, reason: unknown command, count: 2,
            first_frame: 5 }
        - { client: 10.0.0.7, node: "h:1", command: GET, code: ERR, reason: syntax error, count: 9, first_frame: 5 }
        - { client: 10.0.0.7, node: "h:1", command: GET, code: "(no code)", reason: unknown command, count: 9,
            first_frame: 5 }
    expect: []
  - name: each node gets ERR for another reason
    given:
      node: [{ node: "h:1", role: master }, { node: "h:2", role: replica }, { node: "h:3", role: master }]
      error_stat: [{ node: "h:1", error: ERR, count: 900 }, { node: "h:2", error: ERR, count: 900 },
        { node: "h:3", error: ERR, count: 900 }, { node: "h:4", error: ERR, count: 12 }]
      rate:
        - { node: "h:1", name: errorstat_ERR, difference: 40 }
        - { node: "h:1", name: cmdfailed_waitaof, difference: 40 }
        - { node: "h:1", name: cmdfailed_get, difference: 1 }
        - { node: "h:2", name: errorstat_ERR, difference: 40 }
        - { node: "h:2", name: cmdfailed_waitaof, difference: 39 }
        - { node: "h:3", name: errorstat_ERR, difference: 40 }
        - { node: "h:3", name: cmdfailed_incr, difference: 30 }
        - { node: "h:3", name: cmdfailed_waitaof, difference: 2 }
        - { node: "h:4", name: errorstat_ERR, difference: 12 }
    expect: [{ node: "h:1", meaning: no_aof }, { node: "h:2", meaning: replica }, { node: "h:3", meaning: no_number }]
  - name: "with a single sample: a script uses an undeclared key on one node, and fails by itself on another"
    given:
      error_stat: [{ node: "h:1", error: ERR, count: 900 }, { node: "h:2", error: ERR, count: 900 },
        { node: "h:3", error: ERR, count: 900 }]
      rate:
        - { node: "h:1", name: errorstat_ERR, difference: 40 }
        - { node: "h:1", name: total_error_replies, difference: 40 }
        - { node: "h:2", name: errorstat_ERR, difference: 40 }
        - { node: "h:2", name: total_error_replies, difference: 40 }
        - { node: "h:3", name: errorstat_ERR, difference: 40 }
        - { node: "h:3", name: total_error_replies, difference: 40 }
      command_stat:
        - { node: "h:1", command: eval, failed: 900, rejected: 0 }
        - { node: "h:1", command: get, failed: 0, rejected: 900 }
        - { node: "h:2", command: eval, failed: 900, rejected: 0 }
        - { node: "h:3", command: hset, failed: 0, rejected: 880 }
        - { node: "h:3", command: incr, failed: 450, rejected: 0 }
        - { node: "h:3", command: eval, failed: 2, rejected: 0 }
    expect:
      - { node: "h:1", meaning: script_rejected }
      - { node: "h:2", meaning: script_fails }
      - { node: "h:3", meaning: no_number }
  - name: new connections account for the errors, except where large values are refused
    given:
      error_stat: [{ node: "h:1", error: ERR, count: 900 }, { node: "h:2", error: ERR, count: 900 },
        { node: "h:3", error: ERR, count: 900 }]
      rate:
        - { node: "h:1", name: errorstat_ERR, difference: 40 }
        - { node: "h:1", name: total_connections_received, difference: 20 }
        - { node: "h:2", name: errorstat_ERR, difference: 40 }
        - { node: "h:2", name: total_connections_received, difference: 20 }
        - { node: "h:3", name: errorstat_ERR, difference: 40 }
        - { node: "h:1", name: "cmdfailed_client|setinfo", difference: 30 }
      config_drift: [{ node: "h:2", name: proto-max-bulk-len }, { node: "h:1", name: maxmemory }]
    expect: [{ node: "h:2" }, { node: "h:3" }]
  - name: INCR fails, among other traffic
    given:
      traffic_error: [{ client: c, node: "h:1", command: INCR, code: ERR, count: 20, first_frame: 500 }]
      traffic_command:
        - { client: c, node: "h:1", command: INCR, calls: 30, writes: 1, first_frame: 420 }
        - { client: c, node: "h:2", command: INCR, calls: 9, writes: 1, first_frame: 5 }
        - { client: "e", node: "h:1", command: INCR, calls: 9, writes: 1, first_frame: 5 }
    expect: [{ count: 20, calls: 30 }]
  - name: a client sends GET to a Sentinel, another one SENTINEL to a server
    given:
      traffic_error:
        - { client: c, node: "h:1", command: GET, code: ERR, reason: unknown command, count: 9 }
        - { client: d, node: "h:2", command: SENTINEL, code: ERR, reason: unknown command, count: 9 }
      traffic_sentinel: [{ sentinel: "h:1" }]
      traffic_command:
        - { node: "h:1", command: SENTINEL, replies: 5, errors: 0 }
        - { node: "h:2", command: SENTINEL, replies: 9, errors: 9 }
        - { node: "h:2", command: GET, replies: 5, errors: 0 }
    expect: [{ node: "h:1", why: sentinel }, { node: "h:2", why: "" }]
  - name: the only slot map is refused; another client only asks to detect the mode, and a third mistypes a command
    given:
      traffic_error:
        - { client: a, node: "h:1", command: CLUSTER SLOTS, code: ERR, count: 1 }
        - { client: b, node: "h:1", command: CLUSTER SLOTS, code: ERR, count: 1 }
        - { client: c, node: "h:1", command: INCR, code: ERR, count: 1 }
      traffic_command:
        - { client: a, node: "h:1", command: CLUSTER SLOTS, calls: 1 }
        - { client: b, node: "h:1", command: CLUSTER SLOTS, calls: 1 }
        - { client: c, node: "h:1", command: INCR, calls: 1 }
      flow:
        - { client_host: a, last_refused: CLUSTER SLOTS, served: 0 }
        - { client_host: b, last_refused: CLUSTER SLOTS, served: 0 }
        - { client_host: b, served: 5 }
        - { client_host: c, last_refused: INCR, served: 0 }
    expect: [{ case: capture, client: a }]
  - name: a library works without the setting that it can't read
    given:
      traffic_error:
        - { client: c, node: "h:1", command: CONFIG GET, code: ERR, reason: unknown command, count: 20, optional: 1 }
        - { client: c, node: "h:2", command: CONFIG GET, code: ERR, count: 20, optional: 1 }
      traffic_command: [{ client: c, node: "h:2", command: CONFIG GET, calls: 20 }]
    expect: []
  - name: an unknown command, while consumers try to create a group that exists
    given:
      error_stat: [{ node: "h:1", error: ERR, count: 60 }, { node: "h:1", error: BUSYGROUP, count: 90 }]
      rate:
        - { node: "h:1", name: errorstat_ERR, difference: 40, window_ms: 2040 }
        - { node: "h:1", name: errorstat_BUSYGROUP, difference: 60, window_ms: 2040 }
        - { node: "h:1", name: "cmdfailed_xgroup|create", difference: 60, window_ms: 2040 }
    expect: [{ error: ERR, command: null, meaning: err }]
  - name: Redis 6.2 counts a script's write to a replica as ERR
    given:
      node: [{ node: "h:1", role: replica }]
      error_stat: [{ node: "h:1", error: ERR, count: 594 }]
      rate:
        - { node: "h:1", name: errorstat_ERR, difference: 40, window_ms: 2040 }
        - { node: "h:1", name: cmdfailed_eval, difference: 40, window_ms: 2040 }
    expect: [{ command: eval, meaning: script_on_replica }]
