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
      load_share:
        - { node: "h:0", part: command, command: DEL, percent: 90 }
        - { node: "h:1", part: network, percent: 60 }
        - { node: "h:1", part: command, command: GET, percent: 10 }
        - { node: "h:1", part: command, command: SORT, percent: 90, client_host: app }
    expect: [{ node: "h:1", command: SORT, how: client, share: 90, commands_per_second: 70 }]
