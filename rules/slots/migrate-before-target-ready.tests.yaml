tests:
  - name: the target has just joined
    given:
      open_slot: [{ node: "h:9007", slot: 42, direction: importing }]
      cluster_info: [{ node: "h:9007", state: fail, slots_assigned: 16384 }, { node: "h:9001", state: ok }]
    expect: [{ node: "h:9007", slots: 1, slot: 42 }]
  - name: the target is ready
    given:
      open_slot: [{ node: "h:9007", slot: 42, direction: importing }]
      cluster_info: [{ node: "h:9007", state: ok }, { node: "h:9001", state: ok }]
    expect: []
  - name: the whole cluster is down
    given:
      open_slot: [{ node: "h:9007", slot: 42, direction: importing }]
      cluster_info: [{ node: "h:9007", state: fail }, { node: "h:9001", state: fail }]
    expect: []
  - name: it is the source that reports fail
    given:
      open_slot: [{ node: "h:1", slot: 42, direction: migrating }, { node: "h:2", slot: 42, direction: importing }]
      cluster_info: [{ node: "h:1", state: fail }, { node: "h:2", state: ok }]
    expect: []
