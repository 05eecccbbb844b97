tests:
  - name: a worker died with its jobs
    given:
      consumer_group:
        - { node: "h:1", slot: 7, length: 5000, consumers: 3, lag: 0, pending: 500, idle_seconds: 0,
            pending_seconds: 7200, deliveries: 1 }
    expect: [{ node: "h:1", kind: abandoned }]
  - name: a job that kills each worker
    given: { consumer_group: [{ node: "h:1", slot: 7, length: 5000, consumers: 3, pending: 1, deliveries: 40 }] }
    expect: [{ kind: poison }]
  - name: all workers are down
    given: { consumer_group: [{ node: "h:1", slot: 7, length: 5000, consumers: 3, lag: 4000, idle_seconds: 3600 }] }
    expect: [{ kind: unread }]
  - name: workers catch up with a backlog
    given:
      consumer_group:
        - { node: "h:1", slot: 7, length: 5000, consumers: 3, lag: 4000, pending: 30, idle_seconds: 0,
            pending_seconds: 2, deliveries: 2 }
    expect: []
  - name: a group was set to an id eight hours ahead, another has ids that are not times
    given:
      consumer_group:
        - { node: "h:1", slot: 1, length: 90, pending: 0, consumers: 1, position_seconds: 1800028800 }
        - { node: "h:1", slot: 2, length: 90, pending: 0, consumers: 1, position_seconds: 1800000000000 }
      clock: [{ node: "h:1", unix_seconds: 1800000000 }]
    expect: [{ slot: 1, kind: ahead }]
  - name: no XACK at all
    given:
      node: [{ node: "h:1", role: master }]
      command_stat: [{ node: "h:1", command: xreadgroup, calls: 900 }, { node: "h:1", command: xadd, calls: 900 }]
    expect: [{ case: never_acknowledged, node: "h:1", reads: 900 }]
  - name: they acknowledge, or have hardly begun
    given:
      node: [{ node: "h:1", role: master }, { node: "h:2", role: master }]
      command_stat: [{ node: "h:1", command: xreadgroup, calls: 900 }, { node: "h:1", command: xack, calls: 90 },
        { node: "h:2", command: xreadgroup, calls: 9 }, { node: "h:1", command: xadd, calls: 900 },
        { node: "h:2", command: xadd, calls: 900 }]
    expect: []
  - name: entries were trimmed unread, counted or not; a false lag proves nothing
    given:
      consumer_group:
        - { node: "h:1", slot: 1, length: 900, lag: 900, missed: 19000, before_start: 1 }
        - { node: "h:1", slot: 2, length: 900, lag: 900, before_start: 1, idle_seconds: 60 }
        - { node: "h:1", slot: 3, length: 900, lag: 900, missed: 0, before_start: 0, idle_seconds: 60 }
        - { node: "h:1", slot: 4, length: 900, lag: 5000 }
      command_stat: [{ node: "h:1", command: xack }]
    expect: [{ slot: 1, kind: trimmed, missed: 19000 }, { slot: 2, kind: full }]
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
        { node: "h:5", command: xack, calls: 900 }, { node: "h:2", command: xack, calls: 0 },
        { node: "h:1", command: xadd, calls: 900 }, { node: "h:2", command: xadd, calls: 900 },
        { node: "h:3", command: xadd, calls: 900 }, { node: "h:4", command: xadd, calls: 900 }]
      consumer_group: [{ node: "h:1", pending: 0 }, { node: "h:2", pending: 0 }, { node: "h:3", pending: 0 },
        { node: "h:5", pending: 7 }]
      keyspace: [{ node: "h:3", database: 1 }]
    expect: [{ node: "h:2" }, { node: "h:3" }]
  - name: a consumer polls a stream that has no entries yet
    given:
      node: [{ node: "h:1", role: master }]
      command_stat: [{ node: "h:1", command: xreadgroup, calls: 200 }, { node: "h:1", command: xadd, calls: 1 }]
    expect: []
  - name: a slow consumer of a stream with an approximate cap, and a first burst in an uncapped stream
    given:
      consumer_group:
        - { node: "h:1", slot: 1, length: 1073, lag: 1069, trimmed: 1, consumers: 1, idle_seconds: 0 }
        - { node: "h:1", slot: 2, length: 200, lag: 200, trimmed: 0, consumers: 1, idle_seconds: 0 }
      command_stat: [{ node: "h:1", command: xack, calls: 50 }]
    expect: [{ slot: 1, kind: full }]
  - name: groups without consumers, whose lag the server does not know
    given:
      consumer_group:
        - { node: "h:1", slot: 1, length: 50010, has_unread: 1, consumers: 0 }
        - { node: "h:1", slot: 2, length: 50010, has_unread: 0, consumers: 0 }
    expect: [{ slot: 1, kind: unread }]
