tests:
  - name: a master lost its nodes.conf and kept its keys
    given:
      node: [{ node: "h:9002", id: bb, state: answered, cluster_enabled: 1, known_nodes: 1, slots_owned: 992 }]
      ghost_member: [{ id: dd, role: master, slot_count: 5462 }]
    expect: [{ node: "h:9002", old_id: dd }]
  - name: a master came back empty, at an address that the others have dropped
    given:
      node: [{ node: "h:9001", id: aa, state: answered, cluster_enabled: 1, known_nodes: 3, slots_owned: 5461 }]
      ghost_member: [{ id: dd, role: master, slot_count: 5462 }]
      member: [{ id: dd, node: node dd, role: master, slot_count: 5462 }]
      cluster_info: [{ node: "h:9001", state: fail, slots_fail: 5462 }]
    expect: [{ node: node dd, old_id: dd, address: ~ }]
  - name: it was given the nodes.conf of another cluster
    given:
      node:
        - { node: "h:9001", id: aa, state: answered, cluster_enabled: 1, known_nodes: 3, slots_owned: 5461 }
        - { node: "h:9002", id: bb, state: answered, cluster_enabled: 1, known_nodes: 3, slots_owned: 5461 }
        - { node: "h:9003", id: xx, state: answered, cluster_enabled: 1, known_nodes: 3, slots_owned: 0 }
      ghost_member: [{ id: cc, address: "h:9003", new_id: xx, role: replica, slot_count: 0 }]
      unknown_member:
        - { observer: "h:9003", id: aa, node: "h:9001", answered: 1 }
        - { observer: "h:9003", id: bb, node: "h:9002", answered: 1 }
    expect: [{ node: "h:9003", old_id: cc, how: foreign }]
  - name: one that is alive elsewhere has its slots
    given:
      node: [{ node: "h:9001", id: aa, state: answered, cluster_enabled: 1, known_nodes: 3, slots_owned: 5461 }]
      ghost_member: [{ id: dd, role: master, slot_count: 5462 }]
      member:
        - { id: dd, node: node dd, role: master, slot_count: 5462 }
        - { id: rr, node: "h:9004", master_id: dd }
      replication: [{ node: "h:9004", master_host: h, master_port: 9009 }]
      cluster_info: [{ node: "h:9001", state: ok, slots_fail: 0 }]
    expect: []
  - name: a replica lost its nodes.conf
    given:
      node:
        - { node: "h:9001", id: aa, state: answered, cluster_enabled: 1, known_nodes: 6, slots_owned: 5461 }
        - { node: "h:9004", id: ee, state: answered, cluster_enabled: 1, known_nodes: 1, slots_owned: 0 }
      ghost_member: [{ id: dd, role: replica, slot_count: 0 }]
    expect: [{ node: "h:9004", old_id: dd, living: "h:9001" }]
  - name: its new id answers at the address of the old one
    given:
      node: [{ node: "h:9004", id: ee, state: answered, cluster_enabled: 1, known_nodes: 1, slots_owned: 0 }]
      ghost_member:
        - { id: d1, role: replica, slot_count: 0 }
        - { id: d2, address: "h:9004", new_id: ee, role: master, slot_count: 7 }
    expect: [{ node: "h:9004", old_id: d2, slot_count: 7 }]
  - name: a spare beside a complete cluster
    given:
      node: [{ node: "h:9004", id: ee, state: answered, cluster_enabled: 1, known_nodes: 1, slots_owned: 0 }]
    expect: []
  - name: a ghost, but the node has joined again
    given:
      node: [{ node: "h:9004", id: ee, state: answered, cluster_enabled: 1, known_nodes: 7, slots_owned: 0 }]
      ghost_member: [{ id: dd, role: replica, slot_count: 0 }]
    expect: []
  - name: in a capture, killed, and started without nodes.conf
    given:
      bus_node:
        - { node: "h:1", id: aa, role: replica, slot_count: 0, current_epoch: 6, epoch_s: 0.1, last_s: 2.6, cluster: 1 }
        - { node: "h:1", id: bb, role: master, current_epoch: 0, epoch_s: 4.9, last_s: 5.0, cluster: 1 }
    expect: [{ case: capture, node: "h:1", old_id: aa, new_id: bb }]
  - name: in a capture, a master whose replica took over
    given:
      bus_node:
        - { node: "h:1", id: aa, role: master, slot_count: 10, current_epoch: 6, epoch_s: 0.1, last_s: 2.6, cluster: 1 }
        - { node: "h:1", id: bb, role: master, current_epoch: 0, epoch_s: 4.9, last_s: 5.0, cluster: 1 }
      traffic_event: [{ kind: promoted, node: "h:2", subject: "h:1" }]
    expect: [{ case: capture, node: "h:1", old_id: aa, new_id: bb }]
  - name: in a capture, a restart with its id
    given:
      bus_node: [{ node: "h:1", id: aa, role: replica, current_epoch: 6, epoch_s: 0.1, last_s: 9.6, cluster: 1 }]
    expect: []
  - name: in a capture, a master without replicas, and its volume is missing
    given:
      bus_node:
        - { node: "h2:7001", id: aa, role: master, slots: "5461-10922", slot_count: 5462, current_epoch: 6,
            epoch_s: 0.1, last_s: 2.6, cluster: 1 }
        - { node: "h2:7001", id: bb, role: master, current_epoch: 0, bus_port: 17001, epoch_s: 4.9, last_s: 5.0,
            cluster: 1 }
        - { node: "h3:7001", id: cc, role: master, slots: "0-5460", slot_count: 5461, current_epoch: 6, epoch_s: 0.1,
            last_s: 5.0, cluster: 1 }
    expect:
      - { case: slots_lost, node: "h2:7001", old_id: aa, ip: h2, port: "7001", bus_port: 17001, other: "h3:7001" }
  - name: in a capture, several ranges
    given:
      bus_node:
        - { node: "h:1", id: aa, role: master, slots: "0-9,12", slot_count: 11, current_epoch: 6, epoch_s: 0.1,
            last_s: 2.6, cluster: 1 }
        - { node: "h:1", id: bb, role: master, current_epoch: 0, epoch_s: 4.9, last_s: 5.0, cluster: 1 }
    expect: [{ case: slots_lost }]
  - name: of several lost ids the first is taken; nodes that are loading or standalone are not its new server
    given:
      node:
        - { node: "h:1", state: answered, cluster_enabled: 1, known_nodes: 1, slots_owned: 0, id: ee }
        - { node: "h:2", state: loading, cluster_enabled: 1, known_nodes: 1, slots_owned: 0, id: ff }
        - { node: "h:3", state: answered, cluster_enabled: 0, known_nodes: 1, slots_owned: 0, id: gg }
        - { node: "h:4", state: loading, cluster_enabled: 1, known_nodes: 6, slots_owned: 0, id: hh }
        - { node: "h:5", state: answered, cluster_enabled: 1, known_nodes: 6, slots_owned: 0, id: aa }
      ghost_member:
        - { slot_count: 0, id: d1 }
        - { slot_count: 0, id: d2 }
        - { slot_count: 0, id: d0, address: "h:8" }
        - { slot_count: 0, id: c0, address: "h:9", new_id: zz }
      member: [{ node: "h:5", id: aa }, { id: d1, master: "h:5" }]
    expect: [{ node: "h:1", old_id: d1, master: "h:5", living: "h:5" }]
  - name: a new node at the old address has joined, and only misses dead nodes
    given:
      node:
        - { node: "h:1", state: answered, cluster_enabled: 1, known_nodes: 3, id: aa }
        - { node: "h:3", state: answered, cluster_enabled: 1, known_nodes: 3, id: xx }
      ghost_member: [{ id: cc, address: "h:3", new_id: xx, slot_count: 0 }]
      unknown_member: [{ observer: "h:3", id: dd, answered: 0 }, { observer: "h:1", id: ee, answered: 1 }]
    expect: []
  - name: the new server of a lost master is not among the lone nodes
    given:
      node:
        - { node: "h:7", state: loading, cluster_enabled: 1, known_nodes: 1, slots_owned: 0 }
        - { node: "h:8", state: answered, cluster_enabled: 0, known_nodes: 1, slots_owned: 0 }
        - { node: "h:9", state: answered, cluster_enabled: 1, known_nodes: 1, slots_owned: 16384 }
      ghost_member: [{ id: dd, slot_count: 9 }, { id: ee, slot_count: 0 }, { id: ff, address: "h:4", slot_count: 9 }]
      member: [{ node: "h:1", id: aa }, { node: "h:2", id: dd }, { node: "h:3", id: ee }, { node: "h:4", id: ff }]
      cluster_info: [{ node: "h:1", slots_fail: 9 }]
    expect: [{ node: "h:2", old_id: dd, how: displaced }]
  - name: the new server of a lost master is found, and reported once
    given:
      node: [{ node: "h:2", state: answered, cluster_enabled: 1, known_nodes: 1, slots_owned: 0, id: new }]
      ghost_member: [{ id: dd, slot_count: 9 }]
      member: [{ node: "h:2", id: dd }]
      cluster_info: [{ node: "h:1", slots_fail: 9 }]
    expect: [{ node: "h:2", how: alone }]
  - name: "a second id appears: at another address, beside the first, with an epoch, or after an empty node"
    given:
      bus_node:
        - { node: "h:1", current_epoch: 6, epoch_s: 0.1, last_s: 2.0 }
        - { node: "h:2", current_epoch: 0, epoch_s: 5.0, last_s: 9.0 }
        - { node: "h:2", current_epoch: 6, epoch_s: 0.1, last_s: 9.0 }
        - { node: "h:3", current_epoch: 6, epoch_s: 0.1, last_s: 2.0 }
        - { node: "h:3", current_epoch: 6, epoch_s: 5.0, last_s: 9.0 }
        - { node: "h:4", current_epoch: 0, epoch_s: 0.1, last_s: 2.0 }
        - { node: "h:4", current_epoch: 0, epoch_s: 5.0, last_s: 9.0 }
    expect: []
  - name: another master was replaced, and a node of another cluster is heard
    given:
      traffic_event: [{ kind: promoted, subject: "h:3" }, { kind: fail, subject: "h:1" }]
      bus_node:
        - { node: "h:1", cluster: 1, slot_count: 9, current_epoch: 6, last_s: 2.0 }
        - { node: "h:1", cluster: 1, current_epoch: 0, epoch_s: 5.0 }
        - { node: "h:0", cluster: 2 }
        - { node: "h:3", cluster: 1 }
    expect: [{ case: slots_lost, other: "h:3" }]
  - name: in a log
    given: { reported_fault: [{ node: a, kind: identity-lost }, { node: b, kind: exits }] }
    expect: [{ node: a }]
  - name: a log that shows keys without nodes.conf
    given:
      reported_fault: [{ node: a, kind: identity-lost }]
      log_warning: [{ node: a, topic: identity, text: keys }, { node: a, topic: sync }, { node: b, topic: identity }]
    expect: [{ kept: keys }]
  - name: a master has restarted without its nodes.conf, and was added again with CLUSTER MEET
    given:
      ghost_member: [{ id: old, slot_count: 5461, role: master }]
      member: [{ id: old, node: "node old" }, { id: rr, node: "h:4", master_id: old }]
      replication: [{ node: "h:4", master_host: h, master_port: 1 }]
      node: [{ node: "h:1", host: h, port: 1, role: master, slots_owned: 0, known_nodes: 7 }]
    expect: [{ how: displaced, old_id: old }]
  - name: a master announces the address of a replica
    given:
      ghost_member: [{ id: old, slot_count: 5461, role: master }]
      member: [{ id: old, node: "node old" }, { id: rr, node: "h:4", master_id: old }]
      replication: [{ node: "h:4", master_host: h, master_port: 5 }]
      node:
        - { node: "h:5", host: h, port: 5, role: replica, slots_owned: 0, known_nodes: 6 }
        - { node: "h:7", host: h, port: 7, role: master, slots_owned: 0, known_nodes: 6 }
    expect: []
  - name: a replica was replaced long ago without CLUSTER FORGET, and a spare is scanned
    given:
      ghost_member: [{ id: old, slot_count: 0, role: replica }]
      member: [{ id: old, master: "h:1" }]
      shard: [{ master: "h:1", live_replicas: 1 }]
      node: [{ node: "h:9", id: new, state: answered, cluster_enabled: 1, known_nodes: 1, slots_owned: 0 }]
    expect: [{ node: "h:9", severity: warning }]
  - name: a master without a replica has restarted without its nodes.conf, and only another node is scanned
    given:
      ghost_member: [{ id: old, slot_count: 5461, role: master }]
      member: [{ id: old, node: "node old" }]
    expect: [{ how: displaced, old_id: old }]
  - name: a replica has lost its nodes.conf, and claims the slots of the keys in its AOF
    given:
      node:
        - { node: "h:1", id: m, state: answered, cluster_enabled: 1, known_nodes: 6, slots_owned: 5461, keys: 94 }
        - { node: "h:4", id: new, state: answered, cluster_enabled: 1, known_nodes: 1, slots_owned: 92, keys: 94 }
      ghost_member: [{ id: old, role: replica, slot_count: 0 }]
      member: [{ id: old, role: replica, master: "h:1" }]
      shard: [{ master: "h:1", slot_count: 5461, live_replicas: 0 }]
    expect: [{ node: "h:4", old_id: old }]
