tests:
  - name: master and replica were killed
    given:
      shard:
        - { master: "h:9001", master_id: aa, slots: "0-5460", slot_count: 5461, replicas: 1, live_replicas: 0,
            master_alive: 0 }
        - { master: "h:9002", master_id: bb, slots: "5461-16383", slot_count: 10923, replicas: 1, live_replicas: 1,
            master_alive: 1 }
    expect: [{ master: "h:9001", slots: "0-5460", slot_count: 5461, replicas: 1, members: "h:9001" }]
  - name: the failure has lasted only if all members have long been down
    given:
      shard:
        - { master: "h:1", master_id: a, slot_count: 1, live_replicas: 0, master_alive: 0 }
        - { master: "h:2", master_id: b, slot_count: 1, live_replicas: 0, master_alive: 0 }
      member: [{ id: a }, { id: b }, { id: c, master_id: b }]
      absent_member: [{ id: a, lasting: 1 }, { id: b, lasting: 1 }, { id: c, lasting: 0 }]
    expect: [{ master: "h:1", lasting: 1 }, { master: "h:2", lasting: 0 }]
  - name: both were on the host that is down
    given:
      shard:
        - { master: "a:1", master_id: aa, slots: "0-5460", slot_count: 5461, replicas: 1, live_replicas: 0,
            master_alive: 0 }
      member: [{ id: aa, node: "a:1" }, { id: cc, node: "a:2", master_id: aa }, { id: bb, node: "b:1" }]
      placement: [{ node: "a:1", machine: a }, { node: "a:2", machine: a }, { node: "b:1", machine: b }]
    expect: [{ master: "a:1", together: one_machine, members: "a:1,a:2" }]
  - name: a replica is alive and will be elected
    given:
      shard: [{ master: "h:9001", slots: "0-5460", slot_count: 5461, replicas: 1, live_replicas: 1, master_alive: 0 }]
    expect: []
  - name: a master without replicas is alive
    given:
      shard: [{ master: "h:9001", slots: "0-5460", slot_count: 5461, replicas: 0, live_replicas: 0, master_alive: 1 }]
    expect: []
  - name: a replaced master owns nothing
    given:
      shard: [{ master: "h:9001", slots: "", slot_count: 0, replicas: 0, live_replicas: 0, master_alive: 0 }]
    expect: []
  - name: stated in pasted text or a log (slots-failed)
    given:
      reported_fault:
        - { node: "h:1", kind: slots-failed, text: x }
        - { node: "h:9", kind: other, text: x }
    expect: [{ case: reported, node: "h:1" }]
  - name: it had no replica, and no live master is empty
    given:
      shard: [{ master: "h:1", slot_count: 9, replicas: 0, live_replicas: 0, master_alive: 0 }]
      member:
        - { node: "h:2", role: master, slot_count: 9, answered: 1 }
        - { node: "h:3", role: replica, slot_count: 0, answered: 1 }
        - { node: "h:4", role: master, slot_count: 0, answered: 0 }
    expect: [{ together: none }]
  - name: it had no replica, while a master is empty
    given:
      shard: [{ master: "h:1", slot_count: 9, replicas: 0, live_replicas: 0, master_alive: 0 }]
      member: [{ node: "h:2", role: master, slot_count: 0, answered: 1 }]
    expect: [{ together: idle_master }]
