tests:
  - name: measured for a moment only
    given:
      rate: [{ node: "h:9001", name: used_cpu_user_main_thread, difference: 0.1, per_second: 1.0, window_ms: 100 }]
    expect: [{ node: "h:9001", case: brief }]
  - name: full
    given:
      rate:
        - { node: "h:9001", name: used_cpu_sys_main_thread, difference: 0.8, per_second: 0.4, window_ms: 2000 }
        - { node: "h:9001", name: used_cpu_user_main_thread, difference: 0.9, per_second: 0.45, window_ms: 2000 }
        - { node: "h:9001", name: used_cpu_user, difference: 0.9, per_second: 0.45, window_ms: 2000 }
      activity: [{ node: "h:9001", commands_per_second: 90000 }]
    expect: [{ node: "h:9001", percent: 85, commands_per_second: 90000, case: null }]
  - name: an old version
    given:
      rate:
        - { node: "h:9001", name: used_cpu_sys, difference: 0.8, per_second: 0.4, window_ms: 2000 }
        - { node: "h:9001", name: used_cpu_user, difference: 1.2, per_second: 0.6, window_ms: 2000 }
    expect: [{ node: "h:9001", percent: 100 }]
  - name: other threads are busy, or it is idle
    given:
      rate:
        - { node: "h:9001", name: used_cpu_sys_main_thread, difference: 0.1, per_second: 0.05, window_ms: 2000 }
        - { node: "h:9001", name: used_cpu_user_main_thread, difference: 0.8, per_second: 0.4, window_ms: 2000 }
        - { node: "h:9001", name: used_cpu_user, difference: 6.0, per_second: 3.0, window_ms: 2000 }
        - { node: "h:9002", name: used_cpu_sys, difference: 4.0, per_second: 2.0, window_ms: 2000 }
        - { node: "h:9002", name: used_cpu_user, difference: 4.0, per_second: 2.0, window_ms: 2000 }
      config: [{ node: "h:9002", name: io-threads, value: "4", origin: live }]
    expect: []
  - name: two old servers use a whole core; on one the I/O threads may be the reason
    given:
      rate:
        - { node: "h:1", name: used_cpu_user, per_second: 0.95 }
        - { node: "h:2", name: used_cpu_user, per_second: 0.95 }
        - { node: "h:3", name: total_commands_processed, per_second: 50 }
      config:
        - { node: "h:1", name: io-threads, value: "1", origin: live }
        - { node: "h:1", name: io-threads, value: "4", origin: "/c/redis.conf" }
        - { node: "h:1", name: hz, value: "10", origin: live }
        - { node: "h:2", name: io-threads, value: "4", origin: live }
      activity: [{ node: "h:0", commands_per_second: 5 }, { node: "h:1", commands_per_second: 70 }]
      load_share:
        - { node: "h:0", part: command, command: DEL, percent: 90 }
        - { node: "h:1", part: network, percent: 60 }
        - { node: "h:1", part: command, command: GET, percent: 10 }
        - { node: "h:1", part: command, command: SORT, percent: 90, client_host: app }
    expect: [{ node: "h:1", command: SORT, how: client, share: 90, commands_per_second: 70 }]
  - name: the main thread may only be polling its I/O threads
    given:
      rate: [{ node: "h:1", name: used_cpu_user_main_thread, per_second: 0.95, window_ms: 2000 }]
      config: [{ node: "h:1", name: io-threads, value: "2", origin: live }]
    expect: [{ node: "h:1", polling: threaded }]
