tests:
  - name: "only unread entries are left: pushed out on one node, deleted after XACK on another, never read on a third"
    given:
      consumer_group:
        - { node: "h:1", slot: 1, length: 100, lag: 100, idle_seconds: 0 }
        - { node: "h:2", slot: 2, length: 100, lag: 100, idle_seconds: 0 }
        - { node: "h:3", slot: 3, length: 100, lag: 100, idle_seconds: 0 }
      command_stat: [{ node: "h:1", command: xack }, { node: "h:2", command: xack }, { node: "h:2", command: xdel },
        { node: "h:3", command: xadd }]
    expect: [{ node: "h:1", kind: full }]
  - name: nothing is pending, which proves NOACK only where the scan has seen all keys
    given:
      node: [{ node: "h:1", role: master, keys: 10 }, { node: "h:2", role: master, keys: 90000 },
        { node: "h:3", role: master, keys: 10 }, { node: "h:4", role: replica, keys: 10 }]
      command_stat: [{ node: "h:1", command: xreadgroup, calls: 900 }, { node: "h:2", command: xreadgroup, calls: 900 },
        { node: "h:3", command: xreadgroup, calls: 900 }, { node: "h:4", command: xreadgroup, calls: 900 },
        { node: "h:5", command: xack, calls: 900 }, { node: "h:2", command: xack, calls: 0 }]
      consumer_group: [{ node: "h:1", pending: 0 }, { node: "h:2", pending: 0 }, { node: "h:3", pending: 0 },
        { node: "h:5", pending: 7 }]
      keyspace: [{ node: "h:3", database: 1 }]
    expect: [{ node: "h:2" }, { node: "h:3" }]
