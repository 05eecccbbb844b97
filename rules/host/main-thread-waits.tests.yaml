tests:
  - name: it waits for fsync
    given:
      node: &node [{ node: "h:1", uptime_seconds: 900 }]
      info: &info [{ node: "h:1", section: stats, field: eventloop_duration_sum, value: "9000000" }]
      activity: &activity [{ node: "h:1", main_cpu_user_seconds: 1, main_cpu_system_seconds: 1 }]
      persistence: [{ node: "h:1", aof_enabled: 1 }]
      config: [{ node: "h:1", name: appendfsync, value: always, origin: live }]
      rate:
        - &loop { node: "h:1", name: eventloop_duration_sum, difference: 1900000, window_ms: 2000 }
        - &system { node: "h:1", name: used_cpu_sys_main_thread, difference: 0.01 }
        - { node: "h:1", name: used_cpu_user_main_thread, difference: 0.01 }
    expect: [{ what: fsync }]
  - name: it is busy computing
    given:
      node: *node
      info: *info
      activity: *activity
      rate: [*loop, *system, { node: "h:1", name: used_cpu_user_main_thread, difference: 1.8 }]
    expect: []
  - name: one of three nodes has waited for long in the last minutes, and does not run with appendfsync always
    given:
      node:
        - { node: "h:1", origin: observed, uptime_seconds: 100 }
        - { node: "h:2", origin: observed, uptime_seconds: 9000 }
        - { node: "h:3", origin: observed, uptime_seconds: 3 }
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
