tests:
  - name: a replica that has been back for long
    given:
      member: [{ id: dd, node: "h:9004", slot_count: 0, fail_votes: 2, observers: 5 }]
      node: [{ node: "h:9004", id: dd, state: answered, uptime_seconds: 900, node_timeout_ms: 15000 }]
      probe: [{ kind: bus-port, node: "h:9004", result: open }]
      blind_spot: [{ observer: "h:9002", node: "h:9004", health: fail }]
    expect: [{ node: "h:9004", fail_votes: 2, observer: "h:9002" }]
  - name: it was started a moment ago
    given:
      member: [{ id: dd, node: "h:9004", slot_count: 0, fail_votes: 2, observers: 5 }]
      node: [{ node: "h:9004", id: dd, state: answered, uptime_seconds: 20, node_timeout_ms: 15000 }]
      probe: [{ kind: bus-port, node: "h:9004", result: open }]
    expect: []
  - name: a master with slots keeps the mark for a while
    given:
      member: [{ id: dd, node: "h:9004", slot_count: 100, fail_votes: 2, observers: 5 }]
      node: [{ node: "h:9004", id: dd, state: answered, uptime_seconds: 900, node_timeout_ms: 15000 }]
      probe: [{ kind: bus-port, node: "h:9004", result: open }]
    expect: []
  - name: its bus port is closed
    given:
      member: [{ id: dd, node: "h:9004", slot_count: 0, fail_votes: 2, observers: 5 }]
      node: [{ node: "h:9004", id: dd, state: answered, uptime_seconds: 900, node_timeout_ms: 15000 }]
      probe: [{ kind: bus-port, node: "h:9004", result: timed_out }]
    expect: []
  - name: it does not see the others either
    given:
      member: [{ id: dd, node: "h:9004", slot_count: 0, fail_votes: 2, observers: 5 }]
      node: [{ node: "h:9004", id: dd, state: answered, uptime_seconds: 900, node_timeout_ms: 15000 }]
      probe: [{ kind: bus-port, node: "h:9004", result: open }]
      blind_spot: [{ observer: "h:9004", node: "h:9001", health: pfail }]
    expect: []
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
