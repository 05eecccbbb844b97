tests:
  - name: switched off
    given: { config: [{ node: "h:9001", name: slowlog-log-slower-than, value: "-1", origin: live }] }
    expect: [{ node: "h:9001", name: slowlog-log-slower-than, value: "-1" }]
  - name: no room for entries
    given: { config: [{ node: "h:9001", name: slowlog-max-len, value: "0", origin: live }] }
    expect: [{ node: "h:9001" }]
  - name: as delivered, or everything is logged
    given:
      config:
        - { node: "h:9001", name: slowlog-log-slower-than, value: "10000", origin: live }
        - { node: "h:9001", name: slowlog-max-len, value: "128", origin: live }
        - { node: "h:9002", name: slowlog-log-slower-than, value: "0", origin: live }
        - { node: "h:9003", name: slowlog-log-slower-than, value: "-1", origin: "/c/redis.conf", shadowed: 1 }
    expect: []
