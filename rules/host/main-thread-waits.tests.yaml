tests:
  - name: it waits for fsync
    given:
      info: &slow [{ node: "h:1", field: instantaneous_eventloop_duration_usec, value: "60000" }]
      persistence: [{ node: "h:1", aof_enabled: 1 }]
      config: [{ node: "h:1", name: appendfsync, value: always, origin: live }]
      rate: &waits
        - &loop { node: "h:1", name: eventloop_duration_sum, difference: 1900000, window_ms: 2000 }
        - &system { node: "h:1", name: used_cpu_sys_main_thread, difference: 0.01 }
        - &user { node: "h:1", name: used_cpu_user_main_thread, difference: 0.01 }
    expect: [{ what: fsync, cycle_ms: 60 }]
  - name: only its config file has appendfsync always
    given:
      info: *slow
      persistence: [{ node: "h:1", aof_enabled: 1 }]
      config:
        - { node: "h:1", name: appendfsync, value: everysec, origin: live }
        - { node: "h:1", name: appendfsync, value: always, origin: /r.conf }
      rate: *waits
    expect: [{ what: unknown }]
  - name: each wait is short
    given: { info: [{ node: "h:1", field: instantaneous_eventloop_duration_usec, value: "1572" }], rate: *waits }
    expect: []
  - name: it is busy computing
    given: { info: *slow, rate: [*loop, *system, { node: "h:1", name: used_cpu_user_main_thread, difference: 1.8 }] }
    expect: []
  - name: it was preempted once during a short sample
    given:
      info: *slow
      rate: [{ node: "h:1", name: eventloop_duration_sum, difference: 90000, window_ms: 70 }, *system, *user]
    expect: []
