tests:
  - name: emptied by a reshard
    given:
      member: [{ node: "h:9003", master: "h:9001" }, { node: "h:9004", master: "h:9001" }]
      shard: [{ master: "h:9001", replicas: 2 }]
      command_stat:
        - { node: "h:9003", command: migrate, calls: 90 }
        - { node: "h:9003", command: cluster|setslot, calls: 100, failed: 1 }
        - { node: "h:9001", command: restore-asking, calls: 90 }
        - { node: "h:9004", command: ping, calls: 90 }
    expect: [{ node: "h:9003", master: "h:9001", refused: 1 }]
  - name: it was replaced by its own replica in a failover, or it stays a master
    given:
      member: [{ node: "h:9003", master: "h:9006" }, { node: "h:9002" }]
      shard: [{ master: "h:9006", replicas: 1 }, { master: "h:9002", replicas: 2 }]
      command_stat:
        - { node: "h:9003", command: migrate, calls: 90 }
        - { node: "h:9002", command: migrate, calls: 90 }
        - { node: "h:9006", command: set, calls: 90 }
    expect: []
  - name: of the replicas that once moved keys, only one gave keys away to its present master
    given:
      member:
        - { node: "h:3", master: "h:1" }
        - { node: "h:4", master: "h:1" }
        - { node: "h:5", master: "h:2" }
        - { node: "h:7", master: "h:6" }
      shard: [{ master: "h:1", replicas: 2 }, { master: "h:2", replicas: 2 }, { master: "h:6", replicas: 1 }]
      command_stat:
        - { node: "h:3", calls: 9, command: migrate }
        - { node: "h:5", calls: 9, command: migrate }
        - { node: "h:7", calls: 9, command: migrate }
        - { node: "h:2", calls: 9, command: migrate }
        - { node: "h:1", calls: 9, command: restore-asking }
        - { node: "h:4", calls: 9, command: restore-asking }
        - { node: "h:6", calls: 9, command: restore-asking }
        - { node: "h:4", calls: 0, command: migrate }
        - { node: "h:4", calls: 9, command: cluster|setslot, failed: 3 }
      config:
        - { node: "h:4", name: cluster-allow-replica-migration, origin: live, value: "no" }
        - { node: "h:3", name: cluster-allow-replica-migration, origin: file, value: "no" }
        - { node: "h:3", name: appendonly, origin: live, value: "no" }
    expect: [{ node: "h:3", refused: 0 }]
  - name: replica migration is off, so it was made a replica on purpose
    given:
      member: [{ node: "h:3", master: "h:1" }]
      shard: [{ master: "h:1", replicas: 2 }]
      command_stat: [{ node: "h:3", calls: 9, command: migrate }, { node: "h:1", calls: 9, command: restore-asking }]
      config: [{ node: "h:3", name: cluster-allow-replica-migration, origin: live, value: "no" }]
    expect: []
