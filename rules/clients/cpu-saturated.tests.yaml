tests:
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
      command_stat: [{ node: "h:0", command: del, duration_us: 900 }, { node: "h:1", command: get, duration_us: 100 },
        { node: "h:1", command: sort, duration_us: 900 }, { node: "h:2", command: get, duration_us: 5000 }]
    expect: [{ node: "h:1", command: sort, share: 90, commands_per_second: 70 }]
