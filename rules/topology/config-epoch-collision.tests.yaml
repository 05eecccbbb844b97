tests:
  - name: two owners
    given:
      node_view:
        - { subject_id: aa, subject: "h:9001", role: master, slots: "0-9", config_epoch: 5, own: 1 }
        - { subject_id: bb, subject: "h:9002", role: master, slots: "10-19", config_epoch: 5, own: 1 }
        - { subject_id: bb, subject: "h:9002", role: master, slots: "10-19", config_epoch: 5, own: 0 }
    expect: [{ node: "h:9001", other: "h:9002", epoch: 5 }]
  - name: a master and its replica
    given:
      node_view:
        - { subject_id: aa, subject: "h:9001", role: master, slots: "0-9", config_epoch: 5, own: 1 }
        - { subject_id: dd, subject: "h:9004", role: replica, slots: "", config_epoch: 5, own: 1 }
    expect: []
  - name: two masters without slots
    given:
      node_view:
        - { subject_id: aa, subject: "h:9001", role: master, slots: "", config_epoch: 0, own: 1 }
        - { subject_id: bb, subject: "h:9002", role: master, slots: "", config_epoch: 0, own: 1 }
    expect: []
  - name: in a capture, both say 5
    given:
      bus_node:
        - { node: "h1:7001", cluster: 1, id: aa, role: master, config_epoch: 5, failed: 0, messages: 30, last_s: 9.0,
            last_frame: 90 }
        - { node: "h2:7001", cluster: 1, id: bb, role: master, config_epoch: 5, failed: 0, messages: 30, last_s: 8.9,
            last_frame: 89 }
    expect: [{ case: capture, node: "h1:7001", other: "h2:7001", epoch: 5 }]
  - name: in a capture, others, zero, a replica, a dead one, too few, too early, long ago
    given:
      bus_node:
        - { node: "h1:7001", cluster: 1, id: aa, role: master, config_epoch: 5, failed: 0, messages: 30, last_s: 9.0,
            last_frame: 90 }
        - { node: "h2:7001", cluster: 1, id: bb, role: replica, config_epoch: 5, failed: 0, messages: 30, last_s: 9.0,
            last_frame: 89 }
        - { node: "h3:7001", cluster: 1, id: cc, role: master, config_epoch: 5, failed: 1, messages: 30, last_s: 9.0,
            last_frame: 89 }
        - { node: "h4:7001", cluster: 1, id: dd, role: master, config_epoch: 0, failed: 0, messages: 30, last_s: 9.0,
            last_frame: 89 }
        - { node: "h5:7001", cluster: 1, id: ee, role: master, config_epoch: 0, failed: 0, messages: 30, last_s: 9.0,
            last_frame: 89 }
        - { node: "h6:7001", cluster: 1, id: ff, role: master, config_epoch: 5, failed: 0, messages: 2, last_s: 9.0,
            last_frame: 89 }
        - { node: "h7:7001", cluster: 1, id: gg, role: master, config_epoch: 5, failed: 0, messages: 30, last_s: 6.0,
            last_frame: 89 }
        - { node: "h8:7001", cluster: 1, id: hh, role: master, config_epoch: 8, failed: 0, messages: 30, last_s: 1.0,
            last_frame: 89 }
        - { node: "h9:7001", cluster: 1, id: ii, role: master, config_epoch: 8, failed: 0, messages: 30, last_s: 1.0,
            last_frame: 89 }
    expect: []
  - name: in a capture, two clusters
    given:
      bus_node:
        - { node: "h1:7001", cluster: 1, id: aa, role: master, config_epoch: 5, failed: 0, messages: 30, last_s: 9.0,
            last_frame: 90 }
        - { node: "h2:7001", cluster: 2, id: bb, role: master, config_epoch: 5, failed: 0, messages: 30, last_s: 8.9,
            last_frame: 89 }
    expect: []
  - name: emptied masters keep the epoch, and others remember an old epoch of a master
    given:
      node_view:
        - { role: master, config_epoch: 5, own: 1, subject_id: aa, slots: "" }
        - { role: master, config_epoch: 5, own: 0, subject_id: bb, slots: "0-9" }
        - { role: master, config_epoch: 5, own: 1, subject_id: cc, slots: "10-19" }
        - { role: master, config_epoch: 5, own: 1, subject_id: dd, slots: "" }
    expect: []
  - name: two members collide, and a node that knows nobody does not
    given:
      node: [{ node: "h:1", known_nodes: 2 }, { node: "h:3", known_nodes: 1 }]
      node_view:
        - { subject: "h:1", config_epoch: 0, own: 1, subject_id: aa, slots: "1" }
        - { subject: "h:2", config_epoch: 0, own: 1, subject_id: bb, slots: "2" }
        - { subject: "h:3", config_epoch: 0, own: 1, subject_id: cc, slots: "3" }
    expect: [{ node: "h:1", other: "h:2" }]
