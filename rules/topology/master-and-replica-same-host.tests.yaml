tests:
  - name: the replica on the other host belongs to another shard
    given:
      shard: [{ master: "a:1", master_id: aa }]
      member: [{ node: "a:2", answered: 1, id: dd, master_id: aa }, { node: "b:1", answered: 1, id: ee, master_id: bb }]
      placement: [{ node: "a:1", machine: a }, { node: "a:2", machine: a }, { node: "b:1", machine: b }]
    expect: [{ master: "a:1", replicas: 1 }]
