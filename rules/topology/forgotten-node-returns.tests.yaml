tests:
  - name: >-
      links were made again to an owner, to a node that also forgot, and to one that is loading; one is a removed node
    given:
      member:
        - { node: "h:2", slot_count: 0, observers: 1 }
        - { node: "h:3", slot_count: 9, observers: 1 }
        - { node: "h:4", slot_count: 0, observers: 1 }
        - { node: "h:7", slot_count: 0, observers: 1 }
      node:
        - { node: "h:1", state: answered, uptime_seconds: 9000 }
        - { node: "h:2", state: answered, uptime_seconds: 9000 }
        - { node: "h:3", state: answered, uptime_seconds: 9000 }
        - { node: "h:4", state: loading, uptime_seconds: 9000 }
        - { node: "h:7", state: answered, uptime_seconds: 9000 }
        - { node: "h:8", state: answered, uptime_seconds: 30 }
      command_stat:
        - { node: "h:1", calls: 1, command: cluster|forget }
        - { node: "h:2", calls: 1, command: cluster|forget }
        - { node: "h:7", calls: 1, command: cluster|forget, failed: 1 }
        - { node: "h:7", calls: 1, command: ping }
      bus_link:
        - { observer: "h:1", peer: "h:2", direction: to, age_ms: 120000 }
        - { observer: "h:1", peer: "h:2", direction: from, age_ms: 900000 }
        - { observer: "h:1", peer: "h:3", direction: to, age_ms: 120000 }
        - { observer: "h:1", peer: "h:3", direction: from, age_ms: 900000 }
        - { observer: "h:1", peer: "h:4", direction: to, age_ms: 120000 }
        - { observer: "h:1", peer: "h:4", direction: from, age_ms: 900000 }
        - { observer: "h:1", peer: "h:7", direction: to, age_ms: 120000 }
        - { observer: "h:1", peer: "h:7", direction: from, age_ms: 900000 }
    expect: [{ node: "h:7" }]
  - name: the node that forgot one was restarted, so its links are new
    given:
      member: [{ node: "h:7", slot_count: 0, observers: 1 }]
      node:
        - { node: "h:1", state: answered, uptime_seconds: 170 }
        - { node: "h:7", state: answered, uptime_seconds: 9000 }
      command_stat: [{ node: "h:1", command: cluster|forget, calls: 1 }]
      bus_link:
        - { observer: "h:1", peer: "h:7", direction: to, age_ms: 120000 }
        - { observer: "h:1", peer: "h:7", direction: from, age_ms: 165000 }
    expect: []
  - name: the forgotten node was stopped, and the others keep sending
    given:
      traffic_event: [{ node: "h:1", kind: forgotten, subject: "h:2", seconds: 1.0 }]
      bus_node: [{ node: "h:1", last_s: 90.0 }, { node: "h:2", last_s: 2.0 }]
    expect: []
