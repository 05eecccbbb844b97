tests:
  - name: a spare beside a cluster of one node, nodes that are loading, a replica and a ghost of another address
    given:
      node:
        - { node: "h:1", state: answered, cluster_enabled: 1, known_nodes: 1, slots_owned: 9 }
        - { node: "h:2", state: loading, cluster_enabled: 1, known_nodes: 3, slots_owned: 9 }
        - { node: "h:3", state: answered, cluster_enabled: 1, known_nodes: 3, slots_owned: 0 }
        - { node: "h:4", state: answered, cluster_enabled: 1, known_nodes: 3, slots_owned: 9 }
        - { node: "h:8", state: loading, cluster_enabled: 1, known_nodes: 1, slots_owned: 0 }
        - { node: "h:9", state: answered, cluster_enabled: 1, id: ee, known_nodes: 1, slots_owned: 0 }
      member: [{ id: ee, observers: 1 }]
      ghost_member: [{ id: dd, address: "h:3", new_id: cc }]
    expect: [{ node: "h:9", living: "h:4", how: never_met }]
