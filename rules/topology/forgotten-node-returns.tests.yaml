tests:
  - name: told to go, and back after two minutes
    given:
      member:
        - { id: aa, node: "h:9001", role: master, slot_count: 16384, observers: 2 }
        - { id: ff, node: "h:9007", role: master, slot_count: 0, observers: 2 }
      node:
        - { node: "h:9001", state: answered, uptime_seconds: 9000 }
        - { node: "h:9002", state: answered, uptime_seconds: 9000 }
        - { node: "h:9007", state: answered, uptime_seconds: 5000 }
      command_stat:
        - { node: "h:9001", command: cluster|forget, calls: 1 }
        - { node: "h:9002", command: cluster|forget, calls: 1, failed: 0 }
      bus_link:
        - { observer: "h:9001", peer: "h:9007", direction: to, age_ms: 120000 }
        - { observer: "h:9001", peer: "h:9007", direction: from, age_ms: 180000 }
        - { observer: "h:9002", peer: "h:9007", direction: to, age_ms: 110000 }
        - { observer: "h:9002", peer: "h:9001", direction: to, age_ms: 8000000 }
        - { observer: "h:9002", peer: "h:9001", direction: from, age_ms: 8060000 }
    expect: [{ node: "h:9007", back_seconds: 120, forgetters: 2 }]
  - name: another one was forgotten, and this one was here all the time
    given:
      member: [{ id: ff, node: "h:9007", role: master, slot_count: 0, observers: 2 }]
      node:
        - { node: "h:9001", state: answered, uptime_seconds: 9000 }
        - { node: "h:9002", state: answered, uptime_seconds: 9000 }
        - { node: "h:9007", state: answered, uptime_seconds: 5000 }
      command_stat:
        - { node: "h:9001", command: cluster|forget, calls: 1 }
        - { node: "h:9002", command: cluster|forget, calls: 1 }
      bus_link: [{ observer: "h:9001", peer: "h:9007", direction: to, age_ms: 5000000 }]
    expect: []
  - name: one node was not told to forget it, and has kept its link
    given:
      member: [{ node: "h:9007", id: ff, role: replica, slot_count: 0, observers: 3 }]
      node:
        - { node: "h:9007", state: answered, uptime_seconds: 9000 }
        - { node: "h:9001", state: answered, uptime_seconds: 9000 }
        - { node: "h:9002", state: answered, uptime_seconds: 9000 }
        - { node: "h:9003", state: answered, uptime_seconds: 9000 }
      command_stat:
        - { node: "h:9001", command: cluster|forget, calls: 1 }
        - { node: "h:9002", command: cluster|forget, calls: 1 }
      bus_link:
        - { observer: "h:9001", peer: "h:9007", direction: to, age_ms: 120000 }
        - { observer: "h:9001", peer: "h:9007", direction: from, age_ms: 8900000 }
        - { observer: "h:9002", peer: "h:9007", direction: to, age_ms: 110000 }
        - { observer: "h:9003", peer: "h:9007", direction: to, age_ms: 8900000 }
    expect: [{ node: "h:9007", forgetters: 2 }]
  - name: it was reset, forgotten, and met again on purpose, as a repair of a lost identity does
    given:
      member: [{ id: ff, node: "h:9007", role: replica, slot_count: 0, observers: 2 }]
      node:
        - { node: "h:9001", state: answered, uptime_seconds: 9000 }
        - { node: "h:9002", state: answered, uptime_seconds: 9000 }
        - { node: "h:9007", state: answered, uptime_seconds: 5000 }
      command_stat:
        - { node: "h:9001", command: cluster|forget, calls: 1 }
        - { node: "h:9002", command: cluster|forget, calls: 1 }
      bus_link:
        - { observer: "h:9001", peer: "h:9007", direction: to, age_ms: 120000 }
        - { observer: "h:9001", peer: "h:9007", direction: from, age_ms: 121000 }
    expect: []
  - name: a fresh node was added, or nobody was forgotten
    given:
      member:
        - { id: ff, node: "h:9007", role: master, slot_count: 0, observers: 2 }
        - { id: ee, node: "h:9008", role: master, slot_count: 0, observers: 4 }
      node:
        - { node: "h:9001", state: answered, uptime_seconds: 9000 }
        - { node: "h:9002", state: answered, uptime_seconds: 9000 }
        - { node: "h:9007", state: answered, uptime_seconds: 130 }
        - { node: "h:9008", state: answered, uptime_seconds: 5000 }
      command_stat:
        - { node: "h:9001", command: cluster|forget, calls: 1 }
        - { node: "h:9002", command: cluster|forget, calls: 1 }
      bus_link:
        - { observer: "h:9001", peer: "h:9007", direction: to, age_ms: 120000 }
        - { observer: "h:9001", peer: "h:9007", direction: from, age_ms: 180000 }
        - { observer: "h:9001", peer: "h:9008", direction: to, age_ms: 120000 }
        - { observer: "h:9001", peer: "h:9008", direction: from, age_ms: 180000 }
    expect: []
  - name: in a capture, seventy seconds later
    given:
      traffic_event: [{ kind: forgotten, node: "h1:7001", subject: "h2:7001", frame: 9, seconds: 1.0 }]
      bus_node: [{ node: "h2:7001", last_s: 71.0, last_frame: 900 }]
    expect: [{ case: capture, node: "h2:7001", forgetter: "h1:7001", seconds: 70, last_frame: 900 }]
  - name: in a capture, within the minute, other events
    given:
      traffic_event:
        - { kind: forgotten, node: "h1:7001", subject: "h2:7001", frame: 9, seconds: 20.0 }
        - { kind: fail, node: "h1:7001", subject: "h2:7001", frame: 9, seconds: 1.0 }
      bus_node: [{ node: "h2:7001", last_s: 71.0, last_frame: 900 }]
    expect: []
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
