tests:
  - name: the other side is alive, a third node is down, and a replica shows a slot of a removed node
    given:
      open_slot:
        - { node: "h:2", slot: 42, direction: importing, peer_id: aa, peer: "h:1" }
        - { node: "h:4", slot: 43, direction: importing, peer_id: zz }
      node: [{ node: "h:2", role: master }, { node: "h:3", state: refused }, { node: "h:4", role: replica }]
      member: [{ id: cc, node: "h:3", answered: 0, fail_votes: 5, observers: 5 }]
    expect: []
