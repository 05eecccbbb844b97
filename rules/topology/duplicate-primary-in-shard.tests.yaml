tests:
  - name: the old master has the higher id and is marked fail
    given:
      advertised_endpoint:
        - { node: "h:1", source: CLUSTER SHARDS, role: master, health: online, shard_no: 1, observer: "h:9", id: aa }
        - { node: "h:4", source: CLUSTER SHARDS, role: master, health: fail, shard_no: 1, observer: "h:9", id: dd }
    expect: []
  - name: two masters in one shard, and an empty master elsewhere
    given:
      advertised_endpoint:
        - { node: "h:1", source: CLUSTER SHARDS, role: master, health: online, shard_no: 1, observer: "h:9", id: bb }
        - { node: "h:4", source: CLUSTER SHARDS, role: master, health: online, shard_no: 1, observer: "h:9", id: dd }
      node: [{ node: "h:1", slots_owned: 9 }, { node: "h:7", slots_owned: 0 }]
      member: [{ id: aa, config_epoch: 1 }, { id: bb, config_epoch: 7 }]
    expect: [{ node: "h:1", epoch: 7 }]
  - name: CLUSTER SLOTS numbers the shards differently
    given:
      advertised_endpoint:
        - { node: "h:1", source: CLUSTER SHARDS, role: master, health: online, shard_no: 1, observer: "h:9", id: aa }
        - { node: "h:2", source: CLUSTER SLOTS, role: master, health: online, shard_no: 1, observer: "h:9", id: bb }
        - { node: "h:3", source: CLUSTER SLOTS, role: master, health: online, shard_no: 1, observer: "h:9", id: cc }
    expect: []
