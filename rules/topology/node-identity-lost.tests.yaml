tests:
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
