tests:
  - name: past errors, while another node and another error are current
    given:
      error_stat: [{ node: "h:1", error: CROSSSLOT, count: 100 }]
      node: [{ node: "h:1", uptime_seconds: 1800000 }]
      rate:
        - { node: "h:2", name: errorstat_CROSSSLOT, difference: 1 }
        - { node: "h:1", name: errorstat_MOVED, difference: 9 }
    expect: []
