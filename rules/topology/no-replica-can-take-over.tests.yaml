tests:
  - name: its only replica never synced
    given:
      takeover: [{ replica: "h:9004", master: "h:9001", eligible: 0, obstacle: no-data }]
      shard: [{ master: "h:9001", master_alive: 1, live_replicas: 1 }]
    expect: [{ master: "h:9001", replicas: 1, obstacles: "h:9004 no-data" }]
  - name: two of them, each for its own reason
    given:
      takeover:
        - { replica: "h:9004", master: "h:9001", eligible: 0, obstacle: no-data }
        - { replica: "h:9005", master: "h:9001", eligible: 0, obstacle: failover-disabled }
      shard: [{ master: "h:9001", master_alive: 1, live_replicas: 2 }]
    expect: [{ master: "h:9001", replicas: 2 }]
  - name: one of two can
    given:
      takeover:
        - { replica: "h:9004", master: "h:9001", eligible: 0, obstacle: no-data }
        - { replica: "h:9005", master: "h:9001", eligible: 1 }
      shard: [{ master: "h:9001", master_alive: 1, live_replicas: 2 }]
    expect: []
  - name: only votes are missing, as another master is down
    given:
      takeover: [{ replica: "h:9004", master: "h:9001", eligible: 0, obstacle: no-majority }]
      shard: [{ master: "h:9001", master_alive: 1, live_replicas: 1 }]
    expect: []
  - name: a full sync is running
    given:
      takeover: [{ replica: "h:9004", master: "h:9001", eligible: 0, obstacle: syncing }]
      shard: [{ master: "h:9001", master_alive: 1, live_replicas: 1 }]
    expect: []
  - name: all replicas are dead, which is orphaned-master
    given:
      takeover: [{ replica: "h:9004", master: "h:9001", eligible: 0, obstacle: not-answering }]
      shard: [{ master: "h:9001", master_alive: 1, live_replicas: 0 }]
    expect: []
  - name: only rcdoctor can't reach the replica
    given:
      shard: [{ master: "h:1", master_alive: 1, live_replicas: 1 }]
      takeover: [{ replica: "h:4", master: "h:1", eligible: 0, obstacle: out-of-reach }]
    expect: []
  - name: two replicas have restarted empty and can't sync, and one of them has no limit on the age of its data
    given:
      shard:
        - { master: "h:1", master_alive: 1, live_replicas: 1 }
        - { master: "h:2", master_alive: 1, live_replicas: 1 }
      takeover:
        - { replica: "h:4", master: "h:1", eligible: 0, obstacle: no-data }
        - { replica: "h:5", master: "h:2", eligible: 0, obstacle: no-data }
      config:
        - { node: "h:4", name: cluster-replica-validity-factor, value: "0", origin: live }
        - { node: "h:5", name: cluster-replica-validity-factor, value: "10", origin: live }
        - { node: "h:5", name: cluster-replica-validity-factor, value: "0", origin: /redis.conf }
        - { node: "h:5", name: maxmemory, value: "0", origin: live }
    expect: [{ master: "h:1", case: unsynced_candidate }, { master: "h:2", case: null }]
