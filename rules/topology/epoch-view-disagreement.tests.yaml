tests:
  - name: the old epoch belongs to a view of it as a replica, as failed, or to an empty master
    given:
      node_view:
        - { subject_id: aa, role: master, own: 1, config_epoch: 7, health: ok, slots: "0-9" }
        - { subject_id: aa, role: replica, own: 0, config_epoch: 5, health: ok }
        - { subject_id: aa, role: master, own: 0, config_epoch: 5, health: fail }
        - { subject_id: bb, role: master, own: 1, config_epoch: 7, health: ok, slots: "" }
        - { subject_id: bb, role: master, own: 0, config_epoch: 5, health: ok }
    expect: []
  - name: a newer epoch appeared a moment ago
    given:
      bus_node:
        - { node: "h:1", cluster: 1, last_s: 9.0, current_epoch: 5, epoch_s: 0.0 }
        - { node: "h:2", cluster: 1, last_s: 9.0, current_epoch: 6, epoch_s: 1.0 }
        - { node: "h:3", cluster: 1, last_s: 9.0, current_epoch: 7, epoch_s: 8.0 }
    expect: []
