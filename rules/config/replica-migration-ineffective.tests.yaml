tests:
  - name: migration is blocked only in the donor's file and on the master without a replica
    given:
      shard: [{ master: "h:1", live_replicas: 0, master_alive: 1 }, { master: "h:2", live_replicas: 2 }]
      config:
        - { node: "h:1", name: cluster-migration-barrier, value: "9", origin: live }
        - { node: "h:1", name: cluster-allow-replica-migration, value: "no", origin: live }
        - { node: "h:2", name: cluster-migration-barrier, value: "1", origin: live }
        - { node: "h:2", name: appendonly, value: "no", origin: live }
        - { node: "h:2", name: cluster-migration-barrier, value: "9", origin: /2.conf }
        - { node: "h:2", name: cluster-allow-replica-migration, value: "no", origin: /2.conf }
    expect: []
