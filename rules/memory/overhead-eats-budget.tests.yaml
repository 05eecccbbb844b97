tests:
  - name: a third for the backlog, and unexplained overhead above the limit
    given:
      memory:
        - { node: a, overhead_bytes: 360000000, backlog_bytes: 350000000, limit_bytes: 1000000000 }
        - { node: b, overhead_bytes: 5600000000, limit_bytes: 2147483648 }
    expect: [{ node: a, percent: 35, severity: notice }, { node: b, what: overhead, severity: null }]
  - name: a full cache of small keys, and replies that refer to a stored value (Valkey 9.1)
    given:
      memory:
        - { node: a, used_bytes: 73400000, overhead_bytes: 49700000, limit_bytes: 73400320 }
        - { node: b, used_bytes: 3554584, overhead_bytes: 64996536, clients_bytes: 64068512, limit_bytes: 104857600 }
    expect: []
  - name: little, a small node, no limit
    given:
      memory:
        - { node: "h:9001", overhead_bytes: 36000000, startup_bytes: 1000000, limit_bytes: 1000000000 }
        - { node: "h:9002", overhead_bytes: 3000000, startup_bytes: 1000000, limit_bytes: 4000000 }
        - { node: "h:9003", overhead_bytes: 360000000, startup_bytes: 1000000, limit_bytes: 0 }
    expect: []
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
