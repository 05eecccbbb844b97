tests:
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
  - name: INCR fails since another client's SET, among other traffic
    given:
      traffic_error: [{ client: c, node: "h:1", command: INCR, code: ERR, count: 20, first_frame: 500 }]
      traffic_command:
        - { client: c, node: "h:1", command: INCR, calls: 30, writes: 1, first_frame: 420 }
        - { client: c, node: "h:2", command: INCR, calls: 9, writes: 1, first_frame: 5 }
        - { client: "e", node: "h:1", command: INCR, calls: 9, writes: 1, first_frame: 5 }
        - { client: w, node: "h:1", command: SET, calls: 1, writes: 1, first_frame: 490 }
        - { client: c, node: "h:1", command: DEL, calls: 1, writes: 1, first_frame: 490 }
        - { client: a, node: "h:2", command: SET, calls: 1, writes: 1, first_frame: 490 }
        - { client: a, node: "h:1", command: GET, calls: 1, writes: 0, first_frame: 490 }
        - { client: b, node: "h:1", command: SET, calls: 9, writes: 1, first_frame: 410 }
        - { client: b, node: "h:1", command: DEL, calls: 1, writes: 1, first_frame: 600 }
    expect: [{ count: 20, calls: 30, lead_up: written, writer: w, write: SET }]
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
