tests:
  - name: one of three is hung, and one is stopped
    given:
      member:
        - { id: "1", node: "h:1", slot_count: 9 }
        - { id: "2", node: "h:2", slot_count: 9 }
        - { id: "3", node: "h:3", slot_count: 9 }
        - { id: "4", node: "h:4", slot_count: 0 }
      absent_member:
        - { id: "1", reason: hung, suspected: 1, may_serve: 0 }
        - { id: "2", reason: stopped, suspected: 0, may_serve: 0 }
        - { id: "4", reason: stopped, suspected: 1, may_serve: 0 }
    expect: [{ owners: 3, lost: 2, needed: 2, nodes: "h:1 h:2", lost_list: "h:1,h:2", names: "h:1, h:2", which: few }]
  - name: one is stopped, and the host of another is unreachable
    given:
      member:
        - { id: "1", node: "h:1", slot_count: 9 }
        - { id: "2", node: "h:2", slot_count: 9 }
        - { id: "3", node: "h:3", slot_count: 9 }
      absent_member:
        - { id: "1", reason: host_unreachable, suspected: 1, may_serve: 1 }
        - { id: "2", reason: stopped, suspected: 1, may_serve: 0 }
    expect: [{ lost: 2 }]
  - name: half are stopped, and the others are unreachable
    given:
      member:
        - { id: "1", node: "h:1", slot_count: 9 }
        - { id: "2", node: "h:2", slot_count: 9 }
        - { id: "3", node: "h:3", slot_count: 9 }
        - { id: "4", node: "h:4", slot_count: 9 }
      absent_member:
        - { id: "1", reason: host_unreachable, suspected: 1, may_serve: 1 }
        - { id: "2", reason: host_unreachable, suspected: 1, may_serve: 1 }
        - { id: "3", reason: stopped, suspected: 1, may_serve: 0 }
        - { id: "4", reason: stopped, suspected: 1, may_serve: 0 }
    expect: [{ lost: 4, which: many }]
  - name: one of three is stopped, which the others can replace
    given:
      member:
        - { id: "1", node: "h:1", slot_count: 9 }
        - { id: "2", node: "h:2", slot_count: 9 }
        - { id: "3", node: "h:3", slot_count: 9 }
      absent_member:
        - { id: "1", reason: stopped, suspected: 1, may_serve: 0 }
    expect: []
  - name: one of two is stopped
    given:
      member:
        - { id: "1", node: "h:1", slot_count: 9 }
        - { id: "2", node: "h:2", slot_count: 9 }
      absent_member:
        - { id: "1", reason: stopped, suspected: 1, may_serve: 0 }
    expect: []
  - name: half may serve clients on the other side of a partition
    given:
      member:
        - { id: "1", node: "h:1", slot_count: 9 }
        - { id: "2", node: "h:2", slot_count: 9 }
        - { id: "3", node: "h:3", slot_count: 9 }
        - { id: "4", node: "h:4", slot_count: 9 }
      absent_member:
        - { id: "1", reason: host_unreachable, suspected: 1, may_serve: 1 }
        - { id: "2", reason: host_unreachable, suspected: 1, may_serve: 1 }
    expect: []
  - name: a frozen server that the others still hear is not down
    given:
      member:
        - { id: "1", node: "h:1", slot_count: 9 }
        - { id: "2", node: "h:2", slot_count: 9 }
        - { id: "3", node: "h:3", slot_count: 9 }
      absent_member:
        - { id: "1", reason: hung, suspected: 0, may_serve: 0 }
        - { id: "2", reason: stopped, suspected: 1, may_serve: 0 }
    expect: []
  - name: unreachable only for rcdoctor
    given:
      member:
        - { id: "1", node: "h:1", slot_count: 9 }
        - { id: "2", node: "h:2", slot_count: 9 }
        - { id: "3", node: "h:3", slot_count: 9 }
      absent_member:
        - { id: "1", reason: host_unreachable, suspected: 0, may_serve: 1 }
        - { id: "2", reason: stopped, suspected: 1, may_serve: 0 }
    expect: []
  - name: in a capture, two of three
    given:
      bus_node:
        - { node: "h1:7001", slot_count: 5000, last_s: 3.0, last_frame: 40 }
        - { node: "h2:7001", slot_count: 5000, last_s: 3.1, last_frame: 41 }
        - { node: "h3:7001", host: h3, slot_count: 5000, last_s: 12.0, last_frame: 90, cluster_down: 1 }
        - { node: "h4:7001", host: h4, last_s: 12.0, last_frame: 91, cluster_down: 1 }
      bus_coverage: [{ masters: 3, unheard: 0 }]
    expect: [{ case: capture, lost: 2, owners: 3, nodes: "h1:7001, h2:7001", frame: 40 }]
  - name: in a capture, two that were down before the capture began
    given:
      bus_node:
        - { node: "h3:7001", host: h3, slot_count: 5000, last_s: 12.0, cluster_down: 1 }
        - { node: "h4:7001", host: h4, last_s: 12.0, cluster_down: 1 }
      bus_coverage: [{ masters: 1, unheard: 2 }]
    expect: [{ case: capture, lost: 2, owners: 3 }]
  - name: in a capture, one of three
    given:
      bus_node:
        - { node: "h1:7001", slot_count: 5000, last_s: 3.0, last_frame: 40 }
        - { node: "h2:7001", slot_count: 5000, last_s: 12.0, last_frame: 89, cluster_down: 1 }
        - { node: "h3:7001", slot_count: 5000, last_s: 12.0, last_frame: 90, cluster_down: 1 }
      bus_coverage: [{ masters: 3, unheard: 0 }]
    expect: []
  - name: in a capture, only the nodes of one isolated host report the cluster as down
    given:
      bus_node:
        - { node: "h3:7001", host: h3, slot_count: 5000, last_s: 12.0, cluster_down: 1 }
        - { node: "h3:7002", host: h3, last_s: 12.0, cluster_down: 1 }
        - { node: "h4:7001", host: h4, last_s: 12.0, cluster_down: 0 }
      bus_coverage: [{ masters: 1, unheard: 2 }]
    expect: []
  - name: in a capture of two clusters, one of which is heard only at first
    given:
      bus_coverage: [{ unheard: 0 }]
      bus_node:
        - { node: a1, cluster: 1, slot_count: 1, slots: "1", last_s: 2 }
        - { node: a2, cluster: 1, slot_count: 1, slots: "2", last_s: 2 }
        - { node: a3, cluster: 1, slot_count: 1, slots: "3", last_s: 2 }
        - { node: b1, cluster: 2, slot_count: 1, slots: "4", last_s: 20, cluster_down: 1 }
    expect: []
  - name: in a capture, a master of another cluster has replaced nobody, and only the own cluster's state counts
    given:
      bus_coverage: [{ unheard: 0 }]
      bus_node:
        - { node: a1, cluster: 1, slot_count: 1, slots: "1", config_epoch: 1, last_s: 2 }
        - { node: a2, cluster: 1, slot_count: 1, slots: "2", config_epoch: 2, last_s: 2 }
        - { node: a3, cluster: 1, slot_count: 1, slots: "3", config_epoch: 3, last_s: 20, cluster_down: 1, host: a }
        - { node: a4, cluster: 1, last_s: 20, cluster_down: 1, host: b }
        - { node: b1, cluster: 2, slot_count: 1, slots: "1", config_epoch: 9, last_s: 2 }
        - { node: b2, cluster: 2, slot_count: 1, slots: "5", config_epoch: 9, last_s: 2 }
        - { node: b3, cluster: 2, slot_count: 1, slots: "6", config_epoch: 9, last_s: 2 }
        - { node: b4, cluster: 2, slot_count: 1, slots: "7", config_epoch: 9, last_s: 20 }
    expect: [{ lost: 2, owners: 3 }]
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
