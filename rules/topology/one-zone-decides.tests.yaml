tests:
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
