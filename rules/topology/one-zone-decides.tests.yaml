tests:
  - name: two of three masters in one zone, and a whole shard in another
    given:
      placement:
        - { node: "a:1", zone: a, owner: 1 }
        - { node: "a:2", zone: a, owner: 1 }
        - { node: "b:1", zone: b, owner: 1 }
        - { node: "b:2", zone: b, owner: 0 }
      shard: [{ master: "a:1", replicas: 0 }, { master: "a:2", replicas: 0 }, { master: "b:1", replicas: 1 }]
      member: [{ node: "b:2", master: "b:1" }]
    expect: [{ zone: a, here: 2, shards: 0 }, { zone: b, here: 1, shards: 1 }]
  - name: spread over three zones
    given:
      placement:
        - { node: "a:1", zone: a, owner: 1 }
        - { node: "b:1", zone: b, owner: 1 }
        - { node: "c:1", zone: c, owner: 1 }
        - { node: "b:2", zone: b, owner: 0 }
      shard: [{ master: "a:1", replicas: 1 }, { master: "b:1", replicas: 0 }, { master: "c:1", replicas: 0 }]
      member: [{ node: "b:2", master: "a:1" }]
    expect: []
  - name: one zone by design
    given: { placement: [{ node: "a:1", zone: a, owner: 1 }], shard: [{ master: "a:1", replicas: 1 }] }
    expect: []
  - name: a shard is confined to one zone, another is not, and two masters have no zone
    given:
      placement:
        - { node: "a:1", owner: 1, zone: a }
        - { node: "a:2", owner: 0, zone: a }
        - { node: "b:1", owner: 1, zone: b }
        - { node: "c:2", owner: 0, zone: c }
        - { node: "x:1", owner: 1 }
        - { node: "x:2", owner: 1 }
      shard:
        - { master: "a:1", replicas: 1 }
        - { master: "b:1", replicas: 1 }
        - { master: "x:1", replicas: 0 }
        - { master: "x:2", replicas: 0 }
      member: [{ node: "a:2", master: "a:1" }, { node: "c:2", master: "b:1" }]
    expect: [{ zone: a, shards: 1 }]
  - name: a single shard is spread over two zones
    given:
      placement: [{ node: "h:1", zone: a, owner: 1 }, { node: "h:2", zone: b, owner: 0 }]
      member: [{ node: "h:2", master: "h:1" }]
      shard: [{ master: "h:1", replicas: 1 }]
    expect: []
