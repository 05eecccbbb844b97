tests:
  - name: a node beside a cluster
    given:
      node:
        - { node: "h:9001", state: answered, cluster_enabled: 1, known_nodes: 3, slots_owned: 16384 }
        - { node: "h:9009", id: ee, state: answered, cluster_enabled: 1, known_nodes: 1, slots_owned: 0 }
    expect: [{ node: "h:9009", living: "h:9001", how: never_met }]
  - name: a replica that was reset
    given:
      node:
        - { node: "h:9001", id: aa, state: answered, cluster_enabled: 1, known_nodes: 3, slots_owned: 8192 }
        - { node: "h:9002", id: bb, state: answered, cluster_enabled: 1, known_nodes: 3, slots_owned: 8192 }
        - { node: "h:9009", id: ee, state: answered, cluster_enabled: 1, known_nodes: 1, slots_owned: 0 }
      member:
        - { id: aa, node: "h:9001", config_epoch: 1, observers: 2 }
        - { id: bb, node: "h:9002", config_epoch: 2, observers: 2 }
        - { id: ee, node: "h:9009", config_epoch: 2, observers: 3 }
      shard:
        - { master: "h:9001", master_id: aa, live_replicas: 0 }
        - { master: "h:9002", master_id: bb, live_replicas: 0 }
    expect: [{ node: "h:9009", former: "h:9002", how: reset }]
  - name: nobody has met anybody
    given:
      node:
        - { node: "h:9001", state: answered, cluster_enabled: 1, known_nodes: 1, slots_owned: 0 }
        - { node: "h:9009", state: answered, cluster_enabled: 1, known_nodes: 1, slots_owned: 0 }
    expect: []
  - name: a member that lost its identity
    given:
      node:
        - { node: "h:9001", state: answered, cluster_enabled: 1, known_nodes: 3, slots_owned: 16384 }
        - { node: "h:9009", id: ee, state: answered, cluster_enabled: 1, known_nodes: 1, slots_owned: 0 }
      ghost_member: [{ id: dd, observers: 2 }]
    expect: []
  - name: a plain server without cluster mode
    given:
      node:
        - { node: "h:9001", state: answered, cluster_enabled: 1, known_nodes: 3, slots_owned: 16384 }
        - { node: "h:9009", state: answered, cluster_enabled: 0, known_nodes: 1, slots_owned: 0 }
    expect: []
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
