tests:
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
