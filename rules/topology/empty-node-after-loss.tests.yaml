tests:
  - name: a master was wiped and started elsewhere
    given:
      node:
        - { node: "new:1", state: answered, known_nodes: 1, slots_owned: 0, uptime_seconds: 20 }
        - { node: "old:1", state: refused }
      member: [{ node: "old:1", id: aa, role: master, slot_count: 5461 }]
      bus_silence: [{ observer: "h:2", node: "old:1", pong_age_ms: 30000 }]
    expect: [{ node: "new:1", gone: "old:1" }]
  - name: nodes that are older than the loss, have joined, or have slots of their own
    given:
      node:
        - { node: "spare:1", state: answered, known_nodes: 1, slots_owned: 0, uptime_seconds: 900 }
        - { node: "joined:1", state: answered, known_nodes: 7, slots_owned: 0, uptime_seconds: 20 }
        - { node: "other:1", state: answered, known_nodes: 1, slots_owned: 16384, uptime_seconds: 20 }
        - { node: "old:1", state: refused }
      member: [{ node: "old:1", id: aa, role: master, slot_count: 5461 }]
      bus_silence: [{ observer: "h:2", node: "old:1", pong_age_ms: 30000 }]
    expect: []
  - name: the silent member is only frozen, and the one that is down has just stopped
    given:
      node:
        - { node: "new:1", state: answered, known_nodes: 1, slots_owned: 0, uptime_seconds: 20 }
        - { node: "old:1", state: unresponsive }
        - { node: "old:2", state: refused }
      member: [{ node: "old:1", id: aa, role: master }, { node: "old:2", id: bb, role: master }]
      bus_silence: [{ observer: "h:2", node: "old:1", pong_age_ms: 30000 }]
    expect: []
