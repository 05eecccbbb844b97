tests:
  - name: left over on the replica
    given:
      open_slot: [{ node: "h:9004", slot: 42, direction: importing, peer_id: bb }]
      member: [{ id: dd, node: "h:9004", role: replica, master: "h:9001" }]
      node: [{ node: "h:9001", state: answered, role: master }]
    expect: [{ node: "h:9004", slot: 42, master: "h:9001" }]
  - name: the master shows it too
    given:
      open_slot:
        - { node: "h:9004", slot: 42, direction: importing, peer_id: bb }
        - { node: "h:9001", slot: 42, direction: importing, peer_id: bb }
      member: [{ id: dd, node: "h:9004", role: replica, master: "h:9001" }]
      node: [{ node: "h:9001", state: answered, role: master }]
    expect: []
  - name: the master could not be asked
    given:
      open_slot: [{ node: "h:9004", slot: 42, direction: importing, peer_id: bb }]
      member: [{ id: dd, node: "h:9004", role: replica, master: "h:9001" }]
      node: [{ node: "h:9001", state: refused }]
    expect: []
  - name: its master has another slot open
    given:
      open_slot: [{ node: "h:4", slot: 42, direction: importing }, { node: "h:1", slot: 43, direction: importing }]
      member: [{ node: "h:4", role: replica, master: "h:1" }]
      node: [{ node: "h:1", state: answered, role: master }, { node: "h:2", state: answered, role: master }]
    expect: [{ node: "h:4", slot: 42 }]
  - name: its master is loading, or has become a replica
    given:
      open_slot: [{ node: "h:4", slot: 42, direction: importing }, { node: "h:5", slot: 43, direction: importing }]
      member: [{ node: "h:4", role: replica, master: "h:1" }, { node: "h:5", role: replica, master: "h:2" }]
      node: [{ node: "h:1", state: loading, role: master }, { node: "h:2", state: answered, role: replica }]
    expect: []
