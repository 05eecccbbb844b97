tests:
  - name: a line of a file, and an option
    given:
      lossy_start:
        - { node: "h:1", cause: preload, file: /etc/redis.conf, line: 7, value: "rdb:/backup/dump.rdb" }
        - { node: "h:2", cause: preload, value: "rdb:/backup/dump.rdb" }
    expect: [{ node: "h:1", file: /etc/redis.conf }, { node: "h:2" }]
  - name: another cause
    given:
      lossy_start: [{ node: "h:1", cause: transactions }]
    expect: []
