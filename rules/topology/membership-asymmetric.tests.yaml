tests:
  - name: one node forgot a replica
    given:
      unknown_member: [{ observer: "h:9002", id: dd, node: "h:9004", known_by: 4, answered: 1 }]
      node: [{ node: "h:9004", host: h, port: 9004 }]
    expect: [{ node: "h:9004", observer: "h:9002", lacking: 1, known_by: 4, host: h, port: 9004, unaware: "h:9002" }]
  - name: all but one forgot it, and it still runs
    given:
      unknown_member:
        - { observer: "h:9001", id: dd, node: "h:9004", known_by: 1, answered: 1 }
        - { observer: "h:9002", id: dd, node: "h:9004", known_by: 1, answered: 1 }
    expect: [{ node: "h:9004", lacking: 2, observer: "h:9001" }]
  - name: a ghost is another finding
    given:
      unknown_member: [{ observer: "h:9002", id: dd, node: "h:9004", known_by: 4, answered: 0 }]
      ghost_member: [{ id: dd }]
    expect: []
  - name: everybody knows everybody
    given:
      member: [{ id: dd, node: "h:9004" }]
    expect: []
  - name: a dead master was forgotten; one replica has its data, the other never synced
    given:
      unknown_member: [{ id: aa, node: "h:1", observer: "h:2", known_by: 2, answered: 0 }]
      member:
        - { id: aa, node: "h:1", slot_count: 100 }
        - { id: dd, node: "h:4", master_id: aa }
        - { id: ee, node: "h:5", master_id: aa }
      replication:
        - { node: "h:4", link_status: down, applied_offset: 1 }
        - { node: "h:5", link_status: down, applied_offset: 900 }
      node: [{ node: "h:4", keys: 0 }, { node: "h:5", keys: 500 }]
    expect: [{ successor: "h:5" }]
  - name: the successor is the newest replica with keys of this master, whatever other shards have
    given:
      unknown_member: [{ node: "h:1", id: aa, observer: "h:2", answered: 0 }]
      ghost_member: [{ id: zz }]
      member:
        - { node: "h:1", id: aa, slot_count: 9 }
        - { node: "h:2", id: bb, slot_count: 9, elsewhere: 1 }
        - { node: "h:4", id: dd, master_id: aa }
        - { node: "h:5", id: ee, master_id: aa }
        - { node: "h:6", id: ff, master_id: bb }
        - { node: "h:3", id: gg, master_id: aa }
      replication:
        - { node: "h:3", link_status: down, applied_offset: 10 }
        - { node: "h:4", link_status: down, applied_offset: 900 }
        - { node: "h:5", link_status: down, applied_offset: 500 }
        - { node: "h:6", link_status: up, applied_offset: 999 }
      node:
        - { node: "h:0", port: 0 }
        - { node: "h:1", port: 1 }
        - { node: "h:3", keys: 5 }
        - { node: "h:4", keys: 0 }
        - { node: "h:5", keys: 5 }
        - { node: "h:6", keys: 5 }
    expect: [{ successor: "h:5", port: 1 }]
  - name: a replica is still linked to the forgotten master, so it lives
    given:
      unknown_member: [{ node: "h:1", id: aa, observer: "h:2", answered: 0 }]
      member: [{ node: "h:1", id: aa, slot_count: 9 }, { node: "h:4", id: dd, master_id: aa }]
      replication: [{ node: "h:4", link_status: up }]
      node: [{ node: "h:4", keys: 5 }]
    expect: [{ successor: ~ }]
  - name: a second replica and the only replica of another shard were forgotten everywhere, and keep running
    given:
      unknown_member:
        - { observer: "h:1", id: dd, node: "h:4", known_by: 0, answered: 1 }
        - { observer: "h:1", id: ee, node: "h:5", known_by: 0, answered: 1 }
      member:
        - { id: dd, node: "h:4", master: "h:1", slot_count: 0 }
        - { id: ee, node: "h:5", master: "h:2", slot_count: 0 }
      shard: [{ master: "h:1", live_replicas: 2 }, { master: "h:2", live_replicas: 1 }]
    expect: [{ node: "h:4", case: removed, severity: null }, { node: "h:5", case: null, severity: null }]
  - name: a new node can't complete its handshake, and so knows no member
    given:
      unknown_member: [{ observer: "h:9", id: aa, node: "h:1", known_by: 5, answered: 1 }]
      member:
        - { id: aa, node: "h:1", role: master, slot_count: 9, observers: 5 }
        - { id: zz, node: "h:9", role: master, slot_count: 0, observers: 0 }
    expect: []
