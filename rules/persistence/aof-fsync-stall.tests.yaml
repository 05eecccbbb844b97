tests:
  - name: a hundred in half an hour
    given:
      persistence: [{ node: "h:9001", aof_enabled: 1, aof_delayed_fsyncs: 100 }]
      node: [{ node: "h:9001", uptime_seconds: 1800 }]
    expect: [{ node: "h:9001", delayed: 100 }]
  - name: old, and again just now
    given:
      persistence: [{ node: "h:9001", aof_enabled: 1, aof_delayed_fsyncs: 100 }]
      node: [{ node: "h:9001", uptime_seconds: 1800000 }]
      rate: [{ node: "h:9001", name: aof_delayed_fsync, difference: 1.0, per_second: 0.5, window_ms: 2000 }]
    expect: [{ node: "h:9001", recent: 1.0 }]
  - name: no AOF
    given:
      persistence: [{ node: "h:9001", aof_enabled: 0, aof_delayed_fsyncs: 100 }]
      node: [{ node: "h:9001", uptime_seconds: 1800 }]
    expect: []
  - name: stated in pasted text or a log (aof-fsync-slow)
    given:
      reported_fault:
        - { node: "h:1", kind: aof-fsync-slow, text: x }
        - { node: "h:9", kind: other, text: x }
    expect: [{ case: reported, node: "h:1" }]
  - name: old stalls on a busy node, and the first few on one that was just started
    given:
      persistence:
        - { node: "h:1", aof_enabled: 1, aof_delayed_fsyncs: 100 }
        - { node: "h:2", aof_enabled: 1, aof_delayed_fsyncs: 2 }
      node: [{ node: "h:1", uptime_seconds: 1800000 }, { node: "h:2", uptime_seconds: 60 }]
      rate:
        - { node: "h:1", name: keyspace_hits, difference: 90 }
        - { node: "h:2", name: aof_delayed_fsync, difference: 1 }
    expect: []
