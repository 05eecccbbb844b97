tests:
  - name: one of two nodes evicts scripts
    given:
      rate:
        - { node: "h:1", name: errorstat_NOSCRIPT, difference: 9 }
        - { node: "h:2", name: errorstat_NOSCRIPT, difference: 9 }
      error_stat: [{ node: "h:1", error: NOSCRIPT, count: 90 }, { node: "h:2", error: NOSCRIPT, count: 70 },
        { node: "h:2", error: ERR, count: 5 }]
      info: [{ node: "h:1", field: evicted_scripts, value: "40" }, { node: "h:2", field: evicted_keys, value: "40" }]
    expect: [{ node: "h:1", why: evicted }, { node: "h:2", why: "" }]
