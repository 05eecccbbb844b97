tests:
  - name: three files differ; a running and a stopped server are new enough to correct theirs
    given:
      nodes_conf_member:
        - { node: "h:1", file: a, id: m, shard_id: s1 }
        - { node: "h:1", file: a, id: r, master_id: m, shard_id: s2 }
        - { node: "h:2", file: a, id: m, shard_id: s1 }
        - { node: "h:2", file: a, id: r, master_id: m, shard_id: s2 }
        - { node: "h:3", file: a, id: m, shard_id: s1 }
        - { node: "h:3", file: a, id: r, master_id: m, shard_id: s2 }
        - { node: "h:1", file: old, id: m, shard_id: s0 }
      node: [{ node: "h:2", version_num: 80000 }]
      data_file: [{ node: "h:3", server_version: valkey 9.0.0 }]
    expect: [{ node: "h:1" }]
  - name: only one of the two lines has a shard ID
    given:
      nodes_conf_member:
        - { node: "h:1", file: a, id: m, shard_id: s1 }
        - { node: "h:1", file: a, id: r, master_id: m }
        - { node: "h:2", file: a, id: m }
        - { node: "h:2", file: a, id: r, master_id: m, shard_id: s2 }
    expect: []
