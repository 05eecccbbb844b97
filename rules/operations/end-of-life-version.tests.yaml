tests:
  - name: two nodes with Redis 7.0
    given:
      node:
        - { node: "h:1", flavour: redis, version: 7.0.15, version_num: 70015 }
        - { node: "h:2", flavour: redis, version: 7.0.15, version_num: 70015 }
        - { node: "h:3", flavour: redis, version: 8.2.3, version_num: 80203 }
      placement: [{ node: "h:1", loopback: 0 }]
    expect: [{ version: 7.0.15, nodes: 2, last: 7.0.15 }]
  - name: maintained lines, Valkey's numbers, a vendor without a number
    given:
      node:
        - { node: "h:1", flavour: redis, version: 7.2.11, version_num: 70211 }
        - { node: "h:2", flavour: valkey, version: 7.2.5, version_num: 70205 }
        - { node: "h:3", flavour: redis, version: 6.2.20, version_num: 60220 }
        - { node: "h:4", flavour: redis, version: 255.255.255, version_num: 2575755 }
        - { node: "h:5", state: refused }
      placement: [{ node: "h:1", loopback: 0 }]
    expect: []
  - name: a practice cluster on loopback
    given:
      node: [{ node: "127.0.0.1:9001", flavour: redis, version: 7.0.15, version_num: 70015 }]
      placement: [{ node: "127.0.0.1:9001", loopback: 1 }]
    expect: []
  - name: a cloud service runs it
    given:
      node: [{ node: "h:1", flavour: redis, version: 7.0.15, version_num: 70015, service: Amazon ElastiCache }]
      placement: [{ node: "h:1", loopback: 0 }]
    expect: []
