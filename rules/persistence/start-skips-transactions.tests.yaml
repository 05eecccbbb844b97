tests:
  - name: a running server, a stopped one, and one whose default user is enabled
    given:
      node:
        - { node: "h:1", state: answered }
        - { node: "h:2", state: refused }
        - { node: "h:3", state: answered, origin: predicted }
      lossy_start:
        - { node: "h:1", cause: transactions, value: "~* +@all" }
        - { node: "h:2", cause: transactions, file: /etc/users.acl, line: 1, value: "~* +@all" }
        - { node: "h:3", cause: transactions, file: /etc/redis.conf, line: 7 }
    expect: [{ node: "h:1", is_running: 1 }, { node: "h:2", is_running: 0 }, { node: "h:3", is_running: 0 }]
  - name: stopped replicas of a running and of a stopped master, and a running replica
    given:
      node: [{ node: "h:1", state: answered }, { node: "h:5", state: answered }]
      member: [{ node: "h:2", master: "h:1" }, { node: "h:3", master: "h:4" }, { node: "h:5", master: "h:1" }]
      lossy_start:
        - { node: "h:2", cause: transactions }
        - { node: "h:3", cause: transactions }
        - { node: "h:5", cause: transactions }
    expect: [{ node: "h:2", severity: notice }, { node: "h:3", severity: null }, { node: "h:5", severity: null }]
  - name: another cause
    given:
      lossy_start: [{ node: "h:1", cause: preload, value: "rdb:/backup/dump.rdb" }]
    expect: []
