tests:
  - name: the advice names its master and a node that answers
    given:
      ghost_member: [{ id: dd, slot_count: 0 }]
      member: [{ id: dd, master: "h:2" }, { id: ee, master: "h:1" }]
      node: [{ node: "h:1", known_nodes: 6, state: loading }, { node: "h:2", known_nodes: 6, state: answered }]
    expect: [{ id: dd, master: "h:2", living: "h:2" }]
  - name: in a log
    given: { reported_fault: [{ node: a, kind: id-replaced, peer: x }, { node: b, kind: exits }] }
    expect: [{ node: a }]
