tests:
  - name: emptied masters keep the epoch, and others remember an old epoch of a master
    given:
      node_view:
        - { role: master, config_epoch: 5, own: 1, subject_id: aa, slots: "" }
        - { role: master, config_epoch: 5, own: 0, subject_id: bb, slots: "0-9" }
        - { role: master, config_epoch: 5, own: 1, subject_id: cc, slots: "10-19" }
        - { role: master, config_epoch: 5, own: 1, subject_id: dd, slots: "" }
    expect: []
  - name: of four stopped nodes two collide, while another node runs
    given:
      node: [{ node: "h:1", id: aa, state: refused }, { node: "h:9", id: zz, state: answered }]
      nodes_conf_member:
        - { node: "h:1", file: a, id: aa, is_self: 1, slots: "0-9", config_epoch: 5 }
        - { node: "h:1", file: a, id: bb, is_self: 0 }
        - { node: "h:1", file: a, id: cc, is_self: 0 }
        - { node: "h:1", file: a, id: dd, is_self: 0 }
        - { node: "h:2", file: b, id: bb, is_self: 1, slots: "10-19", config_epoch: 5 }
        - { node: "h:3", file: c, id: cc, is_self: 1, slots: "20-29", config_epoch: 6 }
        - { node: "h:4", file: d, id: dd, is_self: 1, slots: "", config_epoch: 5 }
    expect: [{ node: "h:1", case: at_rest, other: "h:2" }]
  - name: two members collide, and a node that knows nobody does not
    given:
      node: [{ node: "h:1", known_nodes: 2 }, { node: "h:3", known_nodes: 1 }]
      node_view:
        - { subject: "h:1", config_epoch: 0, own: 1, subject_id: aa, slots: "1" }
        - { subject: "h:2", config_epoch: 0, own: 1, subject_id: bb, slots: "2" }
        - { subject: "h:3", config_epoch: 0, own: 1, subject_id: cc, slots: "3" }
    expect: [{ node: "h:1", other: "h:2" }]
