tests:
  - name: a replica that was reset
    given:
      ghost_member: [{ id: dd, observers: 5, flags: noaddr, role: replica, slot_count: 0 }]
      node: [{ node: "h:9001", state: answered, known_nodes: 6 }, { node: "h:9000", state: answered, known_nodes: 1 }]
    expect: [{ id: dd, living: "h:9001", address: null }]
  - name: another id lives at its address
    given:
      ghost_member: [{ id: dd, address: "h:9004", new_id: ee, observers: 2, flags: fail, role: replica, slot_count: 0 }]
    expect: [{ id: dd, address: "h:9004", new_id: ee }]
  - name: a lost master still owns slots
    given:
      ghost_member: [{ id: aa, observers: 5, flags: noaddr, role: master, slot_count: 5461 }]
    expect: []
  - name: no ghost
    given:
      member: [{ id: aa, node: "h:9001" }]
    expect: []
  - name: the advice names its master and a node that answers
    given:
      ghost_member: [{ id: dd, slot_count: 0 }]
      member: [{ id: dd, master: "h:2" }, { id: ee, master: "h:1" }]
      node: [{ node: "h:1", known_nodes: 6, state: loading }, { node: "h:2", known_nodes: 6, state: answered }]
    expect: [{ id: dd, master: "h:2", living: "h:2" }]
  - name: in a log
    given: { reported_fault: [{ node: a, kind: id-replaced, peer: x }, { node: b, kind: exits }] }
    expect: [{ node: a }]
