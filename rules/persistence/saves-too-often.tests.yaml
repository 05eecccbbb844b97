tests:
  - name: a save point from a test
    given:
      save_point: [{ node: "h:1", seconds: 1, changes: 1 }, { node: "h:1", seconds: 60, changes: 10000 }]
      memory: [{ node: "h:1", dataset_bytes: 30000000 }]
      node: [{ node: "h:1", uptime_seconds: 900 }]
      counter: [{ node: "h:1", name: rdb_saves, total: 600, recent: 600 }]
    expect: [{ node: "h:1", seconds: 1, changes: 1, saves: 600 }]
  - name: each save is done at once
    given:
      save_point: [{ node: "h:1", seconds: 5, changes: 10 }]
      memory: [{ node: "h:1", dataset_bytes: 30000000 }]
      persistence: [{ node: "h:1", save_seconds: 0 }]
      node: [{ node: "h:1", uptime_seconds: 900 }]
      counter: [{ node: "h:1", name: rdb_saves, total: 100, recent: 100 }]
    expect: []
  - name: hardly anything is written
    given:
      save_point: [{ node: "h:1", seconds: 1, changes: 1 }]
      memory: [{ node: "h:1", dataset_bytes: 30000000 }]
      node: [{ node: "h:1", uptime_seconds: 9000 }]
      counter: [{ node: "h:1", name: rdb_saves, total: 9, trend: past, recent: 0 }]
    expect: []
  - name: the default save points, and little data
    given:
      save_point:
        - { node: "h:1", seconds: 60, changes: 10000 }
        - { node: "h:1", seconds: 3600, changes: 1 }
        - { node: "h:2", seconds: 1, changes: 1 }
      memory: [{ node: "h:1", dataset_bytes: 30000000 }, { node: "h:2", dataset_bytes: 30000 }]
      node: [{ node: "h:1", uptime_seconds: 900 }, { node: "h:2", uptime_seconds: 900 }]
      counter:
        - { node: "h:1", name: rdb_saves, total: 600, recent: 600 }
        - { node: "h:2", name: rdb_saves, total: 600, recent: 600 }
    expect: []
  - name: slow saves are triggered by the default save points, by a large threshold, or have only just begun
    given:
      save_point:
        - { node: "h:1", seconds: 300, changes: 100 }
        - { node: "h:1", seconds: 10, changes: 100000 }
        - { node: "h:2", seconds: 1, changes: 1 }
      memory: [{ node: "h:1", dataset_bytes: 30000000 }, { node: "h:2", dataset_bytes: 30000000 }]
      persistence: [{ node: "h:1", save_seconds: 20 }]
      node: [{ node: "h:1", uptime_seconds: 900 }, { node: "h:2", uptime_seconds: 5 }]
      counter:
        - { node: "h:1", name: rdb_saves, total: 20, recent: 20 }
        - { node: "h:2", name: rdb_saves, total: 3, recent: 3 }
        - { node: "h:2", name: total_commands_processed, total: 900, recent: 900 }
    expect: []
  - name: two nodes save every ten seconds, and only one takes long; its running setting is quoted
    given:
      save_point: [{ node: "h:1", seconds: 10, changes: 1 }, { node: "h:2", seconds: 10, changes: 5 }]
      memory: [{ node: "h:1", dataset_bytes: 30000000 }, { node: "h:2", dataset_bytes: 900000000 }]
      persistence: [{ node: "h:1", save_seconds: 0 }, { node: "h:2", save_seconds: 8 }]
      node: [{ node: "h:1", uptime_seconds: 800 }, { node: "h:2", uptime_seconds: 900 }]
      counter:
      - { node: "h:1", name: rdb_saves, total: 80, recent: 80 }
      - { node: "h:2", name: rdb_saves, total: 50, recent: 50 }
      config:
        - { node: "h:1", name: save, value: "10 1", origin: live }
        - { node: "h:2", name: port, value: "2", origin: live }
        - { node: "h:2", name: save, value: "3600 1", origin: /r.conf }
        - { node: "h:2", name: save, value: "10 5", origin: live }
    expect: [{ node: "h:2", value: "10 5", uptime_seconds: 900 }]
  - name: a server with a long uptime has just saved again
    given:
      save_point: [{ node: "h:1", seconds: 1, changes: 1 }]
      memory: [{ node: "h:1", dataset_bytes: 30000000 }]
      node: [{ node: "h:1", uptime_seconds: 900000 }]
      counter: [{ node: "h:1", name: rdb_saves, total: 9000, trend: past, recent: 0 }]
      persistence: [{ node: "h:1", saved_at: 1000 }]
      clock: [{ node: "h:1", unix_seconds: 1001 }]
    expect: [{ node: "h:1" }]
