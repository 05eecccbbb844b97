tests:
  - name: two masters online
    given:
      advertised_endpoint:
        - { source: CLUSTER SHARDS, id: aa, node: "h:9001", role: master, health: online, shard_no: 1,
            observer: "h:9002" }
        - { source: CLUSTER SHARDS, id: dd, node: "h:9004", role: master, health: online, shard_no: 1,
            observer: "h:9002" }
      member: [{ id: aa, config_epoch: 1 }, { id: dd, config_epoch: 7 }]
    expect: [{ node: "h:9001", other: "h:9004", epoch: 1, other_epoch: 7, older: "h:9001", newer: "h:9004" }]
  - name: the old master is marked fail
    given:
      advertised_endpoint:
        - { source: CLUSTER SHARDS, id: aa, node: "h:9001", role: master, health: fail, shard_no: 1,
            observer: "h:9002" }
        - { source: CLUSTER SHARDS, id: dd, node: "h:9004", role: master, health: online, shard_no: 1,
            observer: "h:9002" }
    expect: []
  - name: a master and its replica
    given:
      advertised_endpoint:
        - { source: CLUSTER SHARDS, id: aa, node: "h:9001", role: master, health: online, shard_no: 1,
            observer: "h:9002" }
        - { source: CLUSTER SHARDS, id: dd, node: "h:9004", role: replica, health: online, shard_no: 1,
            observer: "h:9002" }
    expect: []
  - name: masters of two shards
    given:
      advertised_endpoint:
        - { source: CLUSTER SHARDS, id: aa, node: "h:9001", role: master, health: online, shard_no: 1,
            observer: "h:9002" }
        - { source: CLUSTER SHARDS, id: bb, node: "h:9002", role: master, health: online, shard_no: 2,
            observer: "h:9002" }
    expect: []
  - name: a master was killed and replaced by a takeover
    given:
      advertised_endpoint:
        - { source: CLUSTER SHARDS, id: aa, role: master, health: online, shard_no: 1, observer: "h:9002" }
        - { source: CLUSTER SHARDS, id: dd, node: "h:9004", role: master, health: online, shard_no: 1,
            observer: "h:9002" }
      member: [{ id: aa, answered: 0, slot_count: 0 }]
    expect: []
  - name: one of them answers without slots, the other has slots and is silent, and a third node has neither
    given:
      advertised_endpoint:
        - { source: CLUSTER SHARDS, id: aa, node: "h:9001", role: master, health: online, shard_no: 1, observer: o }
        - { source: CLUSTER SHARDS, id: dd, node: "h:9004", role: master, health: online, shard_no: 1, observer: o }
        - { source: CLUSTER SHARDS, id: a0, node: "h:9005", role: replica, health: online, shard_no: 1, observer: o }
      member:
        - { id: aa, answered: 1, slot_count: 0 }
        - { id: dd, answered: 0, slot_count: 5 }
        - { id: zz, answered: 0, slot_count: 0 }
    expect: [{ node: "h:9001", other: "h:9004" }]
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
