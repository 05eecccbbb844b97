tests:
  - name: every call fails
    given:
      rate: [{ node: "h:1", name: errorstat_NOSCRIPT, difference: 191.0, window_ms: 300 }]
      error_stat: [{ node: "h:1", error: NOSCRIPT, count: 3033 }]
    expect: [{ node: "h:1", now: 191, count: 3033 }]
  - name: a script was loaded after the first miss
    given:
      rate: [{ node: "h:1", name: errorstat_NOSCRIPT, difference: 1.0, window_ms: 300 }]
      error_stat: [{ node: "h:1", error: NOSCRIPT, count: 3 }]
    expect: []
  - name: never loaded
    given:
      traffic_error: [{ client: 10.0.0.9, node: "h:1", command: EVALSHA, code: NOSCRIPT, count: 5, first_frame: 5 }]
      traffic_command:
        - { client: 10.0.0.8, node: "h:1", command: EVAL, calls: 3 }
        - { client: 10.0.0.9, node: "h:2", command: EVAL, calls: 3 }
        - { client: 10.0.0.9, node: "h:1", command: EVALSHA, calls: 5 }
    expect: [{ case: capture, client: 10.0.0.9, node: "h:1", count: 5 }]
  - name: loaded afterwards, few, another code
    given:
      traffic_error:
        - { client: 10.0.0.9, node: "h:1", command: EVALSHA, code: NOSCRIPT, count: 5, first_frame: 5 }
        - { client: 10.0.0.8, node: "h:1", command: EVALSHA, code: NOSCRIPT, count: 4, first_frame: 5 }
        - { client: 10.0.0.7, node: "h:1", command: EVALSHA, code: BUSY, count: 9, first_frame: 5 }
      traffic_command: [{ client: 10.0.0.9, node: "h:1", command: SCRIPT LOAD, calls: 1 }]
    expect: []
  - name: the clients of one node load a new script after each error
    given:
      rate:
        - { node: "h:1", name: errorstat_NOSCRIPT, difference: 9 }
        - { node: "h:2", name: errorstat_NOSCRIPT, difference: 9 }
      error_stat: [{ node: "h:1", error: NOSCRIPT, count: 90 }, { node: "h:2", error: NOSCRIPT, count: 70 },
        { node: "h:2", error: ERR, count: 5 }]
      info:
        - { node: "h:1", field: number_of_cached_scripts, value: "90" }
        - { node: "h:2", field: number_of_cached_scripts, value: "3" }
        - { node: "h:2", field: evicted_keys, value: "40" }
    expect: [{ node: "h:1", why: many, severity: warning }, { node: "h:2", why: "", severity: null }]
  - name: one call per second has been failing for minutes
    given:
      rate: [{ node: "h:1", name: errorstat_NOSCRIPT, difference: 1.0, window_ms: 1000 }]
      error_stat: [{ node: "h:1", error: NOSCRIPT, count: 500 }]
    expect: [{ node: "h:1", severity: null }]
