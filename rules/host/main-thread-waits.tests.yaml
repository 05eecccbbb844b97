tests:
  - name: one of three nodes has waited for a quarter of its uptime, and does not run with appendfsync always
    given:
      node:
        - { node: "h:1", uptime_seconds: 100 }
        - { node: "h:2", uptime_seconds: 9000 }
        - { node: "h:3", uptime_seconds: 3 }
      info:
        - { node: "h:1", field: eventloop_duration_sum, value: "27000000" }
        - { node: "h:2", field: eventloop_duration_sum, value: "90000000" }
        - { node: "h:3", field: eventloop_duration_sum, value: "1000000" }
      activity:
        - { node: "h:1", main_cpu_user_seconds: 1, main_cpu_system_seconds: 1 }
        - { node: "h:2", main_cpu_user_seconds: 40, main_cpu_system_seconds: 40 }
        - { node: "h:3", main_cpu_user_seconds: 0, main_cpu_system_seconds: 0 }
      persistence: [{ node: "h:1", aof_enabled: 1 }, { node: "h:2", aof_enabled: 1 }]
      config:
        - { node: "h:1", name: appendfsync, value: everysec, origin: live }
        - { node: "h:1", name: appendfsync, value: always, origin: /r.conf }
        - { node: "h:2", name: appendfsync, value: always, origin: live }
    expect: [{ node: "h:1", what: unknown }]
