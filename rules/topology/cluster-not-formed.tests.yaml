tests:
  - name: six fresh nodes
    given:
      node:
        - { node: "h:9002", host: h, port: 9002, state: answered, cluster_enabled: 1, known_nodes: 1, slots_owned: 0,
            keys: 2 }
        - { node: "h:9001", host: h, port: 9001, state: answered, cluster_enabled: 1, known_nodes: 1, slots_owned: 0,
            keys: 0 }
        - { node: "h:9003", host: h, port: 9003, state: answered, cluster_enabled: 1, known_nodes: 1, slots_owned: 0 }
        - { node: "h:9004", host: h, port: 9004, state: refused }
    expect: [{ nodes: 3, with_keys: 1, addresses: "h:9001 h:9002 h:9003", enough: 1, replicas_each: 0 }]
  - name: a formed cluster
    given:
      node:
        - { node: "h:9001", state: answered, cluster_enabled: 1, known_nodes: 2, slots_owned: 16384 }
        - { node: "h:9002", state: answered, cluster_enabled: 1, known_nodes: 2, slots_owned: 0 }
    expect: []
  - name: a fresh spare beside nodes that know each other
    given:
      node:
        - { node: "h:9001", state: answered, cluster_enabled: 1, known_nodes: 2, slots_owned: 0 }
        - { node: "h:9002", state: answered, cluster_enabled: 1, known_nodes: 1, slots_owned: 0 }
    expect: []
  - name: one node took slots for the keys it found
    given:
      node:
        - { node: "h:9001", state: answered, cluster_enabled: 1, known_nodes: 1, slots_owned: 65 }
        - { node: "h:9002", state: answered, cluster_enabled: 1, known_nodes: 1, slots_owned: 0 }
    expect: []
  - name: a plain server without cluster mode
    given:
      node: [{ node: "h:9001", state: answered, cluster_enabled: 0, known_nodes: 1, slots_owned: 0 }]
    expect: []
  - name: a node whose CLUSTER INFO is denied may know others
    given:
      node:
        - { node: "h:9001", state: answered, cluster_enabled: 1, known_nodes: 1, slots_owned: 0 }
        - { node: "h:9002", state: answered }
    expect: []
  - name: nobody answered
    given:
      node: [{ node: "h:9001", state: refused, cluster_enabled: 1, known_nodes: 1, slots_owned: 0 }]
    expect: []
  - name: a single node was named
    given:
      node: [{ node: "h:9001", state: answered, cluster_enabled: 1, known_nodes: 1, slots_owned: 0 }]
    expect: [{ case: alone }]
