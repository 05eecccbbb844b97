tests:
  - name: it waits for fsync
    given:
      persistence: [{ node: "h:1", aof_enabled: 1 }]
      config: [{ node: "h:1", name: appendfsync, value: always, origin: live }]
      rate:
        - &loop { node: "h:1", name: eventloop_duration_sum, difference: 1900000, window_ms: 2000 }
        - &system { node: "h:1", name: used_cpu_sys_main_thread, difference: 0.01 }
        - { node: "h:1", name: used_cpu_user_main_thread, difference: 0.01 }
    expect: [{ what: fsync }]
  - name: it is busy computing
    given:
      rate: [*loop, *system, { node: "h:1", name: used_cpu_user_main_thread, difference: 1.8 }]
    expect: []
  - name: a node waits without appendfsync always, and another waits during a very short measurement
    given:
      rate:
        - *loop
        - *system
        - { node: "h:1", name: used_cpu_user_main_thread, difference: 0.01 }
        - { node: "h:2", name: eventloop_duration_sum, difference: 20000, window_ms: 20 }
        - { node: "h:2", name: used_cpu_sys_main_thread, difference: 0 }
        - { node: "h:2", name: used_cpu_user_main_thread, difference: 0 }
      persistence: [{ node: "h:1", aof_enabled: 1 }, { node: "h:2", aof_enabled: 1 }]
      config:
        - { node: "h:1", name: appendfsync, value: everysec, origin: live }
        - { node: "h:1", name: appendfsync, value: always, origin: /r.conf }
        - { node: "h:2", name: appendfsync, value: always, origin: live }
    expect: [{ node: "h:1", what: unknown }]
