tests:
  - name: two dead masters have no slots, and two owners have no process known to be stopped
    given:
      member:
        - { node: "h:1", role: master, slot_count: 9 }
        - { node: "h:2", role: master, slot_count: 9 }
        - { node: "h:3", role: master, slot_count: 9 }
        - { node: "h:4", role: master, slot_count: 0 }
        - { node: "h:5", role: master, slot_count: 0 }
        - { node: "h:6", role: master, slot_count: 0 }
      node: [{ node: "h:4", state: refused }, { node: "h:5", state: refused }, { node: "h:6", state: refused }]
      stopped_server: [{ node: "h:1" }, { node: "h:2" }]
    expect: []
  - name: two silent masters were replaced, and two had no slots
    given:
      bus_coverage: [{ unheard: 0 }]
      bus_node:
        - { node: "h:1", role: master, slot_count: 9, config_epoch: 1, last_s: 1.0, slots: "0-8" }
        - { node: "h:2", role: master, slot_count: 9, config_epoch: 1, last_s: 1.0, slots: "9-17" }
        - { node: "h:3", role: master, slot_count: 9, config_epoch: 2, last_s: 9.0, slots: "0-8", cluster_down: 1 }
        - { node: "h:4", role: master, slot_count: 9, config_epoch: 3, last_s: 9.0, slots: "9-17" }
        - { node: "h:5", role: master, slot_count: 0, config_epoch: 1, last_s: 1.0 }
        - { node: "h:6", role: master, slot_count: 0, config_epoch: 1, last_s: 1.0 }
    expect: []
  - name: two of five masters are down
    given:
      bus_coverage: [{ unheard: 2 }]
      bus_node:
        - { node: "h:1", slot_count: 9, last_s: 9.0, cluster_down: 1 }
        - { node: "h:2", slot_count: 9, last_s: 9.0, cluster_down: 1 }
        - { node: "h:3", slot_count: 9, last_s: 9.0, cluster_down: 1 }
    expect: []
  - name: one of two masters is down
    given:
      bus_coverage: [{ unheard: 1 }]
      bus_node: [{ node: "h:1", slot_count: 9, last_s: 9.0, cluster_down: 1 }]
    expect: []
  - name: only a node that fell silent itself reported the cluster down
    given:
      bus_coverage: [{ unheard: 1 }]
      bus_node:
        - { node: "h:1", slot_count: 9, last_s: 1.0, cluster_down: 1 }
        - { node: "h:2", slot_count: 9, last_s: 9.0, cluster_down: 0 }
    expect: []
