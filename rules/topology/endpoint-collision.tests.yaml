tests:
  - name: an announced port was copied
    given:
      address_claim:
        - { id: aa, node: "h:9001", address: "h:9001", own: 1 }
        - { id: bb, node: "h:9002", address: "h:9001", own: 0 }
      node: [{ node: "h:9001", id: aa, state: answered }, { node: "h:9002", id: bb, state: answered }]
    expect: [{ address: "h:9001", node: "h:9001", other: "h:9002", wrong: "h:9002" }]
  - name: each has its own
    given:
      address_claim:
        - { id: aa, node: "h:9001", address: "h:9001", own: 1 }
        - { id: bb, node: "h:9002", address: "h:9002", own: 1 }
      node: [{ node: "h:9001", id: aa, state: answered }, { node: "h:9002", id: bb, state: answered }]
    expect: []
  - name: the other id is dead
    given:
      address_claim:
        - { id: aa, node: "h:9001", address: "h:9001", own: 1 }
        - { id: bb, node: "h:9001", address: "h:9001", own: 0 }
      node: [{ node: "h:9001", id: aa, state: answered }]
    expect: []
  - name: one pair shares an address only towards clients
    given:
      address_claim: [{ id: a, address: x }, { id: b, address: x }, { id: c, address: y }, { id: d, address: y }]
      node: [{ node: a, id: a, state: answered }, { node: b, id: b, state: answered },
        { node: c, id: c, state: answered }, { node: d, id: d, state: answered }]
      config:
        - { node: b, origin: live, name: cluster-announce-client-port, value: "6379" }
        - { node: d, origin: live, name: cluster-announce-client-port, value: "0" }
        - { node: d, origin: live, name: cluster-announce-port, value: "6379" }
        - { node: d, origin: /c/redis.conf, name: cluster-announce-client-port, value: "6379" }
    expect: [{ address: y }]
  - name: dead nodes had the addresses before, and two hosts both see themselves at loopback
    given:
      address_claim:
        - { id: aa, address: "h:1" }
        - { id: bb, address: "h:1" }
        - { id: cc, address: "h:2" }
        - { id: dd, address: "h:2" }
        - { id: bb, address: "127.0.0.1:1" }
        - { id: cc, address: "127.0.0.1:1" }
      node:
        - { node: "h:8", host: h, id: aa, state: refused }
        - { node: "h:1", host: h, id: bb, state: answered }
        - { node: "h:2", host: h, id: cc, state: answered }
        - { node: "h:9", host: h, id: dd, state: refused }
    expect: []
  - name: a node has moved, and only its own entry still has the address that another node now uses
    given:
      address_claim:
        - { id: aa, node: "10.0.0.9:1", address: "10.0.0.6:1", observers: 1, answers_id: bb }
        - { id: aa, node: "10.0.0.9:1", address: "10.0.0.9:1", observers: 6, answers_id: aa }
        - { id: bb, node: "10.0.0.6:1", address: "10.0.0.6:1", observers: 6, answers_id: bb }
      node: [{ node: "10.0.0.9:1", id: aa, state: answered }, { node: "10.0.0.6:1", id: bb, state: answered }]
    expect: []
