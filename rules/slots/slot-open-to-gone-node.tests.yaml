tests:
  - name: the target was removed
    given:
      open_slot: [{ node: "h:9001", slot: 42, direction: migrating, peer_id: zz, keys_here: 5, owner: "h:9001" }]
      node: [{ node: "h:9001", role: master }]
    expect: [{ node: "h:9001", slot: 42, peer_id: zz, keys_here: 5 }]
  - name: the source died
    given:
      open_slot:
        - { node: "h:9002", slot: 42, direction: importing, peer_id: aa, peer: "h:9001", keys_here: 5, owner: "h:9001" }
      node: [{ node: "h:9001", state: refused }, { node: "h:9002", role: master, state: answered }]
      member: [{ id: aa, node: "h:9001", answered: 0, fail_votes: 0, observers: 5 }]
    expect: [{ node: "h:9002", peer: "h:9001", peer_state: refused }]
  - name: it refuses our password
    given:
      open_slot: [{ node: "h:9002", slot: 42, direction: importing, peer_id: aa, peer: "h:9001" }]
      node: [{ node: "h:9001", state: wrong_password }, { node: "h:9002", role: master, state: answered }]
      member: [{ id: aa, node: "h:9001", answered: 1, fail_votes: 0, observers: 5 }]
    expect: []
  - name: the other side is alive
    given:
      open_slot: [{ node: "h:9002", slot: 42, direction: importing, peer_id: aa, peer: "h:9001", partner_open: 1 }]
      node: [{ node: "h:9001", state: answered, role: master }, { node: "h:9002", role: master, state: answered }]
      member: [{ id: aa, node: "h:9001", answered: 1, fail_votes: 0, observers: 5 }]
    expect: []
  - name: several slots are one finding
    given:
      open_slot:
        - { node: "h:1", slot: 42, direction: migrating, peer_id: bb, keys_here: 2 }
        - { node: "h:1", slot: 44, direction: migrating, peer_id: bb, keys_here: 2 }
      node: [{ node: "h:1", role: master }]
    expect: [{ case: many, slot: 42, slots: "42,44", keys_here: 4 }]
  - name: the other side is alive, a third node is down, and a replica shows a slot of a removed node
    given:
      open_slot:
        - { node: "h:2", slot: 42, direction: importing, peer_id: aa, peer: "h:1" }
        - { node: "h:4", slot: 43, direction: importing, peer_id: zz }
      node: [{ node: "h:2", role: master }, { node: "h:3", state: refused }, { node: "h:4", role: replica }]
      member: [{ id: cc, node: "h:3", answered: 0, fail_votes: 5, observers: 5 }]
    expect: []
  - name: the target refuses only rcdoctor's connections, and the keys keep moving
    given:
      open_slot: [{ node: "h:1", slot: 42, direction: migrating, peer_id: bb, peer: "h:2" }]
      node: [{ node: "h:1", role: master }, { node: "h:2", state: refused }]
      member: [{ id: bb, answered: 0, fail_votes: 0, observers: 2, elsewhere: 1 }]
    expect: []
