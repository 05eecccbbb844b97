tests:
  - name: nodes that have met and have no slots
    given:
      node: [{ node: "h:1", origin: observed }, { node: "h:2", origin: observed }]
      cluster_info:
        - { node: "h:1", state: fail, known_nodes: 2, slots_assigned: 0 }
        - { node: "h:2", state: fail, known_nodes: 2, slots_assigned: 0 }
      member: [{ node: "h:1", observers: 1 }, { node: "h:2", observers: 1 }]
    expect: [{ node: "h:1", nodes: 2 }]
  - name: one node refuses, though all slots are assigned
    given:
      node: [{ node: "h:1", origin: observed }, { node: "h:2", origin: observed }]
      cluster_info:
        - { node: "h:1", state: ok, known_nodes: 2, slots_assigned: 16384 }
        - { node: "h:2", state: fail, known_nodes: 2, slots_assigned: 16384 }
    expect: [{ node: "h:2", nodes: 1 }]
  - name: a new node whose handshake does not complete, and one that is known only from its files
    given:
      node: [{ node: "h:1", origin: observed }, { node: "h:2", origin: predicted }]
      cluster_info:
        - { node: "h:1", state: fail, known_nodes: 2, slots_assigned: 0 }
        - { node: "h:2", state: fail, known_nodes: 2, slots_assigned: 0 }
      member: [{ node: "h:1", observers: 0 }, { node: "h:2", observers: 1 }]
    expect: []
  - name: nodes that own slots and have not met
    given:
      node: [{ node: "h:1", origin: observed }]
      cluster_info: [{ node: "h:1", state: fail, known_nodes: 1, slots_assigned: 5461 }]
    expect: [{ node: "h:1", nodes: 1 }]
  - name: a replica was reset, and the other nodes still list it
    given:
      node: [{ node: "h:1", origin: observed }]
      cluster_info: [{ node: "h:1", state: fail, known_nodes: 1, slots_assigned: 0 }]
      member: [{ node: "h:1", observers: 5 }]
    expect: []
