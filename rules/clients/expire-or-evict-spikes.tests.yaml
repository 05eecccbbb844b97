tests:
  - name: a cycle of 300 ms
    given: { latency_event: [{ node: "h:9001", event: expire-cycle, age_seconds: 60, last_ms: 300, max_ms: 300 }] }
    expect: [{ node: "h:9001", what: expire-cycle, longest_ms: 300 }]
  - name: a fifth of the time
    given:
      activity: [{ node: "h:9001", expire_cycle_ms: 1000000, expired_keys: 9000000 }]
      node: [{ node: "h:9001", uptime_seconds: 5000 }]
    expect: [{ node: "h:9001", what: expire_share }]
  - name: short, long ago, another event, a small share
    given:
      latency_event:
        - { node: "h:9001", event: expire-cycle, age_seconds: 600, last_ms: 30, max_ms: 300 }
        - { node: "h:9001", event: eviction-del, age_seconds: 60000, last_ms: 300, max_ms: 300 }
        - { node: "h:9001", event: fork, age_seconds: 60, last_ms: 300, max_ms: 300 }
      activity: [{ node: "h:9001", expire_cycle_ms: 1000 }]
      node: [{ node: "h:9001", uptime_seconds: 5000 }]
    expect: []
  - name: a node that has just started removes its expired keys, beside one that has done so for long
    given:
      activity:
        - { node: "h:1", expire_cycle_ms: 20000, expired_keys: 5 }
        - { node: "h:2", expire_cycle_ms: 200000, expired_keys: 9 }
        - { node: "h:3", expire_cycle_ms: 200000, expired_keys: 7 }
      node: [{ node: "h:1", uptime_seconds: 60 }, { node: "h:2", uptime_seconds: 1000 },
        { node: "h:3", uptime_seconds: 90000 }]
    expect: [{ node: "h:2", expired: 9 }]
