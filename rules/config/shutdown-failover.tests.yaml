tests:
  - name: options that prevent the failover
    given:
      config:
        - { node: "h:1", name: shutdown-on-sigterm, value: save safe failover }
        - { node: "h:2", name: shutdown-on-sigint, value: now failover }
        - { node: "h:3", name: shutdown-on-sigterm, value: failover }
        - { node: "h:3", name: shutdown-timeout, value: "0" }
    expect:
      - { node: "h:1", reason: safe, wanted: save failover }
      - { node: "h:2", reason: now, wanted: failover }
      - { node: "h:3", reason: timeout }
  - name: working combinations, and values that are not in effect
    given:
      config:
        - { node: "h:1", name: shutdown-on-sigterm, value: force safe failover }
        - { node: "h:1", name: shutdown-on-sigterm, value: safe failover, shadowed: 1 }
        - { node: "h:1", name: shutdown-timeout, value: "10" }
        - { node: "h:1", name: shutdown-timeout, value: "0", shadowed: 1 }
        - { node: "h:1", name: timeout, value: "0" }
        - { node: "h:1", name: dir, value: /safe-failover }
        - { node: "h:2", name: shutdown-on-sigterm, value: safe }
        - { node: "h:2", name: shutdown-timeout, value: "0" }
    expect: []
  - name: replicas that must not be promoted, of which one has a master that fails over at shutdown
    given:
      member: [{ node: "h:3", master: "h:1" }, { node: "h:4", master: "h:1" }, { node: "h:5", master: "h:2" }]
      config:
        - { node: "h:1", name: shutdown-on-sigterm, value: failover }
        - { node: "h:2", name: shutdown-on-sigterm, value: default }
        - { node: "h:2", name: shutdown-on-sigterm, value: failover, shadowed: 1 }
        - { node: "h:2", name: dir, value: /failover }
        - { node: "h:3", name: cluster-replica-no-failover, value: "yes" }
        - { node: "h:4", name: cluster-replica-no-failover, value: "no" }
        - { node: "h:4", name: cluster-replica-no-failover, value: "yes", shadowed: 1 }
        - { node: "h:4", name: appendonly, value: "yes" }
        - { node: "h:5", name: cluster-replica-no-failover, value: "yes" }
    expect: [{ case: no_failover_replica, node: "h:1", replica: "h:3" }]
