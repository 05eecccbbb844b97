tests:
  - name: a backlog and a tracking table
    given:
      memory:
        - { node: "h:1", limit_bytes: 24000000, overhead_bytes: 23000000, backlog_bytes: 22000000 }
        - { node: "h:2", limit_bytes: 24000000, overhead_bytes: 1000 }
      client_load: [{ node: "h:2", tracking: 1 }]
      info: [{ node: "h:2", field: tracking_total_keys, value: "220000" }]
    expect: [{ what: backlog }, { node: "h:2", percent: 91 }]
  - name: only another node tracks many keys
    given:
      memory: [{ node: "h:1", limit_bytes: 24000000, overhead_bytes: 1000 }]
      client_load: [{ node: "h:1", tracking: 1 }]
      info:
        - { node: "h:1", field: tracking_total_keys, value: "10" }
        - { node: "h:1", field: total_commands_processed, value: "900000" }
        - { node: "h:2", field: tracking_total_keys, value: "220000" }
    expect: []
