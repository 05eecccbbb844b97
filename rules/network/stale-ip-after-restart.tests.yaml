tests:
  - name: the others have two old addresses for a node, and none of them answers
    given:
      address_claim:
        - { id: aa, node: "h:1", address: "old:1", own: 0, result: timed_out }
        - { id: aa, node: "h:1", address: "older:1", own: 0 }
        - { id: aa, node: "h:1", address: "h:1", own: 1 }
        - { id: bb, node: "h:2", address: "old:2", own: 0, result: timed_out }
        - { id: bb, node: "h:2", address: "h:2", own: 1 }
      node: [{ node: "h:1", state: answered }, { node: "h:2", state: refused }]
    expect: [{ node: "h:1", own_address: "h:1", living: null }]
  - name: it announces a Service that does not work
    given:
      address_claim:
        - { id: aa, node: "h:9001", address: "s:9001", own: 0, observers: 5, result: timed_out }
        - { id: aa, node: "h:9001", address: "h:9001", own: 1, observers: 1 }
      node: [{ node: "h:9001", state: answered }]
      pod_service: [{ node: "h:9001", address: "s:9001", fault: no_pod }]
    expect: []
  - name: behind a possible tunnel, an address at which the peers are connected is not stale
    given:
      address_claim:
        - { id: aa, node: "h:1", address: "x:1", own: 0, result: timed_out }
        - { id: aa, node: "h:1", address: "h:1", own: 1 }
        - { id: bb, node: "h:2", address: "x:2", own: 0, result: timed_out }
        - { id: bb, node: "h:2", address: "h:2", own: 1 }
        - { id: cc, node: "h:3", address: "x:3", own: 0, result: timed_out }
        - { id: cc, node: "h:3", address: "h:3", own: 1 }
        - { id: dd, node: "h:4", address: "x:4", own: 0, result: timed_out }
        - { id: dd, node: "h:4", address: "h:4", own: 1 }
      node:
        - { node: "h:1", state: answered }
        - { node: "h:2", state: answered }
        - { node: "h:3", state: answered }
        - { node: "h:4", state: answered, forwarded: 0 }
      node_view:
        - { subject: "x:1", health: ok, connected: 1 }
        - { subject: "x:2", health: ok, connected: 0 }
        - { subject: "x:3", health: pfail, connected: 1 }
        - { subject: "x:4", health: ok, connected: 1 }
    expect: [{ node: "h:2" }, { node: "h:3" }, { node: "h:4" }]
  - name: one node announces the address that the others use, and another has moved
    given:
      address_claim:
        - { id: aa, node: "h:1", address: "x:1", own: 0, result: timed_out }
        - { id: aa, node: "h:1", address: "h:1", own: 1 }
        - { id: bb, node: "h:2", address: "x:2", own: 0, result: timed_out }
        - { id: bb, node: "h:2", address: "h:2", own: 1 }
      node: [{ node: "h:1", port: 1, state: answered }, { node: "h:2", port: 2, state: answered }]
      config: [{ node: "h:1", name: cluster-announce-ip, value: x, origin: live }]
    expect: [{ node: "h:2" }]
