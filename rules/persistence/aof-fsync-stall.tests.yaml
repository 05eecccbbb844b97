tests:
  - name: many stalls in the last minutes, or a single one
    given:
      counter:
        - { node: "h:1", name: aof_delayed_fsync, total: 100, trend: recent, recent: 30 }
        - { node: "h:2", name: aof_delayed_fsync, total: 100, trend: recent, recent: 1 }
      persistence: [{ node: "h:1", aof_enabled: 1 }, { node: "h:2", aof_enabled: 1 }]
      node: [{ node: "h:1", uptime_seconds: 1800000 }, { node: "h:2", uptime_seconds: 1800000 }]
    expect: [{ node: "h:1", delayed: 100 }, { node: "h:2" }]
  - name: a stall during the scan
    given:
      counter: [{ node: "h:1", name: aof_delayed_fsync, total: 100, trend: growing, recent: 1 }]
      persistence: [{ node: "h:1", aof_enabled: 1 }, { node: "h:2", aof_enabled: 1 }]
      node: [{ node: "h:1", uptime_seconds: 1800000 }, { node: "h:2", uptime_seconds: 1800000 }]
    expect: [{ node: "h:1" }]
  - name: no AOF
    given:
      counter: [{ node: "h:1", name: aof_delayed_fsync, total: 100, trend: recent, recent: 100 }]
      persistence: [{ node: "h:1", aof_enabled: 0 }]
      node: [{ node: "h:1", uptime_seconds: 1800000 }, { node: "h:2", uptime_seconds: 1800000 }]
    expect: []
  - name: stated in pasted text or a log (aof-fsync-slow)
    given:
      reported_fault:
        - { node: "h:1", kind: aof-fsync-slow, text: x }
        - { node: "h:9", kind: other, text: x }
    expect: [{ case: reported, node: "h:1" }]
  - name: old stalls on a busy node, and the first few on another
    given:
      counter:
        - { node: "h:1", name: aof_delayed_fsync, total: 90000, trend: past }
        - { node: "h:1", name: total_commands_processed, total: 90000, trend: growing }
        - { node: "h:2", name: aof_delayed_fsync, total: 2, trend: growing }
      persistence: [{ node: "h:1", aof_enabled: 1 }, { node: "h:2", aof_enabled: 1 }]
      node: [{ node: "h:1", uptime_seconds: 1800000 }, { node: "h:2", uptime_seconds: 1800000 }]
    expect: []
