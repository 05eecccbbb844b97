tests:
  - name: only the replica saves in one shard, and both nodes in another
    given:
      shard: [{ master: "h:1" }, { master: "h:2" }]
      member: [{ node: "h:4", master: "h:1" }, { node: "h:5", master: "h:2" }]
      server_status:
        - { node: "h:1", persists: 0 }
        - { node: "h:2", persists: 1 }
        - { node: "h:4", persists: 1 }
        - { node: "h:5", persists: 1 }
    expect: [{ master: "h:1", replica: "h:4" }]
  - name: a cache, and a master whose settings are unknown
    given:
      shard: [{ master: "h:1" }, { master: "h:2" }]
      member: [{ node: "h:4", master: "h:1" }, { node: "h:5", master: "h:2" }]
      server_status:
        - { node: "h:1", persists: 0 }
        - { node: "h:2", persists: null }
        - { node: "h:4", persists: 0 }
        - { node: "h:5", persists: 1 }
    expect: []
