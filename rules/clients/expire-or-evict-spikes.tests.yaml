tests:
  - name: a node that has just started removes its expired keys, beside one that has done so for long
    given:
      activity:
        - { node: "h:1", expire_cycle_ms: 20000, expired_keys: 5 }
        - { node: "h:2", expire_cycle_ms: 200000, expired_keys: 9 }
        - { node: "h:3", expire_cycle_ms: 200000, expired_keys: 7 }
      node: [{ node: "h:1", uptime_seconds: 60 }, { node: "h:2", uptime_seconds: 1000 },
        { node: "h:3", uptime_seconds: 90000 }]
    expect: [{ node: "h:2", expired: 9 }]
