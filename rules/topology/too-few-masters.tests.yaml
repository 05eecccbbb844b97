tests:
  - name: two owners with replicas
    given:
      shard: [{ master: "h:9001", live_replicas: 1 }, { master: "h:9002", live_replicas: 1 }]
    expect: [{ owners: 2, replicas: 2 }]
  - name: three owners
    given:
      shard:
        - { master: "h:9001", live_replicas: 1 }
        - { master: "h:9002", live_replicas: 1 }
        - { master: "h:9003", live_replicas: 1 }
    expect: []
  - name: two owners without replicas, by design
    given:
      shard: [{ master: "h:9001", live_replicas: 0 }, { master: "h:9002", live_replicas: 0 }]
    expect: []
  - name: no cluster yet
    given:
      member: [{ node: "h:9001" }]
    expect: []
