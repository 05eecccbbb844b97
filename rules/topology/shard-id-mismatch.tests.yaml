tests:
  - name: a replica with an id of its own
    given:
      nodes_conf_member:
        - { node: "h:9001", file: /d/1, id: m, address: "h:9001", shard_id: s1 }
        - { node: "h:9001", file: /d/1, id: r, address: "h:9004", master_id: m, shard_id: s2 }
    expect:
      - { node: "h:9001", replica: "h:9004", master: "h:9001", replica_shard: s2, master_shard: s1,
          uptime_seconds: null }
  - name: they share it, or there are none before 7.2
    given:
      nodes_conf_member:
        - { node: "h:9001", file: /d/1, id: m, shard_id: s1 }
        - { node: "h:9001", file: /d/1, id: r, master_id: m, shard_id: s1 }
        - { node: "h:9002", file: /d/2, id: m }
        - { node: "h:9002", file: /d/2, id: r, master_id: m }
    expect: []
  - name: a server runs, and its version was not read
    given:
      node: [{ node: "h:9001", state: answered }]
      nodes_conf_member:
        - { node: "h:9001", file: /d/1, id: m, address: "h:9001", shard_id: s1 }
        - { node: "h:9001", file: /d/1, id: r, address: "h:9004", master_id: m, shard_id: s2 }
    expect: []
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
  - name: Redis 7.2.11 is running, and the version of a stopped server is unknown
    given:
      nodes_conf_member:
        - { node: "h:1", file: /1, id: aa, shard_id: s1 }
        - { node: "h:1", file: /1, id: bb, master_id: aa, shard_id: s2 }
        - { node: "h:2", file: /2, id: aa, shard_id: s1 }
        - { node: "h:2", file: /2, id: bb, master_id: aa, shard_id: s2 }
      node:
        - { node: "h:1", state: answered, flavour: redis, version_num: 70211 }
        - { node: "h:2", state: answered, origin: predicted }
    expect: [{ node: "h:2" }]
