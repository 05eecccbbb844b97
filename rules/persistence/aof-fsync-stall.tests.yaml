tests:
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
