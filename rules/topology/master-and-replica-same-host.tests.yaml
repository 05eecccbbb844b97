tests:
  - name: both on one of two hosts
    given:
      shard: [{ master: "a:1", master_id: aa }]
      member: [{ id: dd, node: "a:2", master_id: aa, answered: 1 }]
      placement: [{ node: "a:1", machine: a }, { node: "a:2", machine: a }, { node: "b:1", machine: b }]
    expect: [{ master: "a:1", machine: a, replicas: 1 }]
  - name: one of two replicas is elsewhere
    given:
      shard: [{ master: "a:1", master_id: aa }]
      member: [{ id: dd, node: "a:2", master_id: aa, answered: 1 }, { id: ee, node: "b:1", master_id: aa, answered: 1 }]
      placement: [{ node: "a:1", machine: a }, { node: "a:2", machine: a }, { node: "b:1", machine: b }]
    expect: []
  - name: all on one host, a lab
    given:
      shard: [{ master: "a:1", master_id: aa }]
      member: [{ id: dd, node: "a:2", master_id: aa, answered: 1 }]
      placement: [{ node: "a:1", machine: a }, { node: "a:2", machine: a }]
    expect: []
  - name: the replica on the other host belongs to another shard
    given:
      shard: [{ master: "a:1", master_id: aa }]
      member: [{ node: "a:2", answered: 1, id: dd, master_id: aa }, { node: "b:1", answered: 1, id: ee, master_id: bb }]
      placement: [{ node: "a:1", machine: a }, { node: "a:2", machine: a }, { node: "b:1", machine: b }]
    expect: [{ master: "a:1", replicas: 1 }]
