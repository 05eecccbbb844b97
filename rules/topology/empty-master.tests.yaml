tests:
  - name: added and forgotten
    given:
      member: [{ node: "h:9007", role: master, slot_count: 0, observers: 6 }]
      node: [{ node: "h:9007", state: answered, slots_owned: 0, uptime_seconds: 4000 }]
      shard: [{ master: "h:9001", master_id: aa, live_replicas: 1 }]
    expect: [{ node: "h:9007", neediest: "h:9001" }]
  - name: just added, with a replica
    given:
      member:
        - { node: "h:9007", role: master, slot_count: 0, observers: 7 }
        - { node: "h:9008", role: replica, master: "h:9007" }
        - { node: "h:9004", role: replica, master: "h:9001" }
      node: [{ node: "h:9007", state: answered, slots_owned: 0, uptime_seconds: 3 }]
      shard: [{ master: "h:9001", live_replicas: 1 }]
    expect: [{ node: "h:9007", replicas: 1 }]
  - name: slots are being moved to it
    given:
      member: [{ node: "h:9007", role: master, slot_count: 0, observers: 6 }]
      node: [{ node: "h:9007", state: answered, slots_owned: 0, uptime_seconds: 4000 }]
      shard: [{ master: "h:9001", live_replicas: 1 }]
      open_slot: [{ node: "h:9007", peer: "h:9001" }]
    expect: []
  - name: no cluster yet
    given:
      member: [{ node: "h:9007", role: master, slot_count: 0, observers: 6 }]
      node: [{ node: "h:9007", state: answered, slots_owned: 0, uptime_seconds: 4000 }]
    expect: []
  - name: "only one is an idle master: not a replica, an owner, a node that claims slots or one that has not joined"
    given:
      member:
        - { node: "h:1", role: master, slot_count: 0, observers: 5 }
        - { node: "h:2", role: replica, slot_count: 0, observers: 5 }
        - { node: "h:3", role: master, slot_count: 9, observers: 5 }
        - { node: "h:4", role: master, slot_count: 0, observers: 5 }
        - { node: "h:5", role: master, slot_count: 0, observers: 0 }
        - { node: "h:6", role: master, slot_count: 0, observers: 5 }
      node:
        - { node: "h:1", state: answered, slots_owned: 0, uptime_seconds: 900 }
        - { node: "h:2", state: answered, slots_owned: 0, uptime_seconds: 900 }
        - { node: "h:3", state: answered, slots_owned: 0, uptime_seconds: 900 }
        - { node: "h:4", state: answered, slots_owned: 9, uptime_seconds: 900 }
        - { node: "h:5", state: answered, slots_owned: 0, uptime_seconds: 900 }
        - { node: "h:6", state: loading, slots_owned: 0, uptime_seconds: 900 }
      shard: [{ master: "h:3" }]
      open_slot: [{ node: "h:3", peer: "h:4", slot: 1 }]
    expect: [{ node: "h:1" }]
