tests:
  - name: >-
      of five marked replicas, one is healthy: the others have a new id, are loading, have no bus port or send no pong
    given:
      member:
        - { node: "h:1", slot_count: 0, fail_votes: 2, id: aa }
        - { node: "h:2", slot_count: 0, fail_votes: 2, id: bb }
        - { node: "h:3", slot_count: 0, fail_votes: 2, id: cc }
        - { node: "h:4", slot_count: 0, fail_votes: 2, id: dd }
        - { node: "h:5", slot_count: 0, fail_votes: 2, id: ee }
      node:
        - { node: "h:1", state: answered, uptime_seconds: 900, node_timeout_ms: 15000, id: aa }
        - { node: "h:2", state: answered, uptime_seconds: 900, node_timeout_ms: 15000, id: new }
        - { node: "h:3", state: loading, uptime_seconds: 900, node_timeout_ms: 15000, id: cc }
        - { node: "h:4", state: answered, uptime_seconds: 900, node_timeout_ms: 15000, id: dd }
        - { node: "h:5", state: answered, uptime_seconds: 900, node_timeout_ms: 15000, id: ee }
      probe:
        - { node: "h:1", kind: bus-port, result: open }
        - { node: "h:2", kind: bus-port, result: open }
        - { node: "h:3", kind: bus-port, result: open }
        - { node: "h:4", kind: bus-port, result: refused }
        - { node: "h:5", kind: bus-port, result: open }
      blind_spot:
        - { node: "h:1", observer: "h:9", health: fail }
        - { node: "h:1", observer: "h:8", health: pfail }
        - { node: "h:2", observer: "h:7", health: fail }
      bus_silence: [{ node: "h:5", observer: "h:9" }]
    expect: [{ node: "h:1", observer: "h:9" }]
