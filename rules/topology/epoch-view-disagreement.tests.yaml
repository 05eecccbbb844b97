tests:
  - name: two nodes are behind
    given:
      node_view:
        - { subject_id: aa, subject: "h:9001", role: master, slots: "0-9", config_epoch: 7, own: 1, observers: 1 }
        - { subject_id: aa, subject: "h:9001", role: master, slots: "0-9", config_epoch: 5, own: 0, observers: 2,
            health: ok }
        - { subject_id: aa, subject: "h:9001", role: master, slots: "0-9", config_epoch: 7, own: 0, observers: 3,
            health: ok }
    expect: [{ node: "h:9001", epoch: 7, seen_epoch: 5, observers: 2 }]
  - name: all agree
    given:
      node_view:
        - { subject_id: aa, subject: "h:9001", role: master, slots: "0-9", config_epoch: 7, own: 1 }
        - { subject_id: aa, subject: "h:9001", role: master, slots: "0-9", config_epoch: 7, own: 0, observers: 5,
            health: ok }
    expect: []
  - name: a replica's epoch means nothing
    given:
      node_view:
        - { subject_id: dd, subject: "h:9004", role: replica, slots: "", config_epoch: 7, own: 1 }
        - { subject_id: dd, subject: "h:9004", role: replica, slots: "", config_epoch: 1, own: 0, observers: 5,
            health: ok }
    expect: []
  - name: in a capture, six seconds behind
    given:
      bus_node:
        - { node: "h1:7001", cluster: 1, current_epoch: 5, epoch_s: 0.0, last_s: 9.0, last_frame: 90 }
        - { node: "h2:7001", cluster: 1, current_epoch: 7, epoch_s: 3.0, last_s: 9.0, last_frame: 91 }
        - { node: "h3:7001", cluster: 1, current_epoch: 6, epoch_s: 8.0, last_s: 9.0, last_frame: 91 }
    expect:
      - { case: capture, node: "h1:7001", epoch: 5, newest: 7, other: "h2:7001", seconds: 6 }
      - { node: "h3:7001", epoch: 6 }
  - name: in a capture, not heard since, or equal
    given:
      bus_node:
        - { node: "h1:7001", cluster: 1, current_epoch: 5, epoch_s: 0.0, last_s: 7.0, last_frame: 90 }
        - { node: "h2:7001", cluster: 1, current_epoch: 7, epoch_s: 3.0, last_s: 9.0, last_frame: 91 }
        - { node: "h3:7001", cluster: 1, current_epoch: 7, epoch_s: 3.5, last_s: 7.5, last_frame: 91 }
    expect: []
  - name: in a capture, two clusters
    given:
      bus_node:
        - { node: "h1:7001", cluster: 1, current_epoch: 5, epoch_s: 0.0, last_s: 9.0, last_frame: 90 }
        - { node: "h2:7001", cluster: 2, current_epoch: 7, epoch_s: 3.0, last_s: 9.0, last_frame: 91 }
    expect: []
  - name: in a capture, the newest of the own cluster counts
    given:
      bus_node:
        - { node: "h1:7001", cluster: 1, current_epoch: 5, epoch_s: 0.0, last_s: 9.0, last_frame: 90 }
        - { node: "h2:7001", cluster: 1, current_epoch: 7, epoch_s: 3.0, last_s: 9.0, last_frame: 91 }
        - { node: "h3:7001", cluster: 2, current_epoch: 9, epoch_s: 3.0, last_s: 9.0, last_frame: 91 }
    expect: [{ case: capture, node: "h1:7001", newest: 7 }]
  - name: in a capture, the same epoch, but in another cluster since long
    given:
      bus_node:
        - { node: "h1:7001", cluster: 1, current_epoch: 5, epoch_s: 0.0, last_s: 9.0, last_frame: 90 }
        - { node: "h2:7001", cluster: 1, current_epoch: 7, epoch_s: 8.0, last_s: 9.0, last_frame: 91 }
        - { node: "h3:7001", cluster: 2, current_epoch: 7, epoch_s: 1.0, last_s: 9.0, last_frame: 91 }
    expect: []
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
