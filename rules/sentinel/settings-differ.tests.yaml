tests:
  - name: one of three was left out
    given:
      sentinel_master:
        - { node: "s:1", name: main, master: "h:1", down_after_ms: 5000, quorum: 2, failover_timeout_ms: 180000 }
        - { node: "s:2", name: main, master: "h:1", down_after_ms: 5000, quorum: 2, failover_timeout_ms: 180000 }
        - { node: "s:3", name: main, master: "h:1", down_after_ms: 60000, quorum: 2, failover_timeout_ms: 180000 }
    expect:
      - { name: main, master: "h:1", setting: down-after-milliseconds, node: "s:3", value: 60000, usual: 5000,
          other: "s:1" }
  - name: all alike
    given:
      sentinel_master:
        - { node: "s:1", name: main, master: "h:1", down_after_ms: 5000, quorum: 2, failover_timeout_ms: 180000 }
        - { node: "s:2", name: main, master: "h:1", down_after_ms: 5000, quorum: 2, failover_timeout_ms: 180000 }
    expect: []
  - name: another master may have other settings
    given:
      sentinel_master:
        - { node: "s:1", name: main, master: "h:1", down_after_ms: 5000, quorum: 2, failover_timeout_ms: 180000 }
        - { node: "s:2", name: main, master: "h:1", down_after_ms: 9000, quorum: 2, failover_timeout_ms: 180000 }
        - { node: "s:1", name: cache, master: "h:1", down_after_ms: 1000, quorum: 2, failover_timeout_ms: 180000 }
        - { node: "s:1", name: main, master: "a:1", down_after_ms: 2000, quorum: 2, failover_timeout_ms: 180000 }
    expect: [{ name: main, master: "h:1", setting: down-after-milliseconds, value: 9000, usual: 5000 }]
  - name: a file whose value is known only at startup
    given:
      sentinel_master:
        - { node: "s:1", name: main, master: "h:1", quorum: 2 }
        - { node: "s:2", name: main, master: "h:1" }
    expect: []
